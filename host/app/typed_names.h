/*
 * Typed names -- the event types that the database knows as typed. A writer
 * without their declarations would store such an event in a topic, where its
 * listeners never see it.
 *
 * Everything here is skipped if the table or its privileges are missing. No
 * transaction may be open.
 */
#ifndef HOST_APP_TYPED_NAMES_H
#define HOST_APP_TYPED_NAMES_H

#include "base/arena.h"
#include "base/status.h"
#include "base/text.h"

#include <stdint.h>

struct append_event;
struct application;
struct script;

/** A cache of the typed names, owned by the application. It is all zero until
 * the first read. */
struct typed_names {
    struct arena arena;
    struct text *items;
    size_t count;
    bool usable;       /* the table could be read */
    int64_t valid_for; /* microseconds from `read_at` */
    int64_t read_at;   /* monotonic time of the last read */
};

/** INVALID, with the event's index in *bad, if the database lists an event's
 * type as typed and the application's scripts do not know that type. */
enum status typed_names_check(struct application *app,
                              const struct append_event *events, size_t count,
                              size_t *bad, struct diag *diag) MUST_CHECK;

/** For a host: adds the typed events that need no table, and removes the types
 * that the script now uses as ordinary events. */
enum status typed_names_update(struct application *app,
                               const struct script *script,
                               struct diag *diag) MUST_CHECK;

#endif
