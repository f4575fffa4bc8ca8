/*
 * Typed store -- reads and writes the tables of typed events, with one
 * statement per table. Everything runs in the transaction of the caller, and
 * results and queued rows live in env->arena.
 */
#ifndef HOST_MODEL_TYPED_TYPED_STORE_H
#define HOST_MODEL_TYPED_TYPED_STORE_H

#include "base/clock.h"
#include "base/log.h"
#include "model/typed/typed_codec.h"
#include "store/schema/installation.h"
#include "store/schema/names.h"
#include "store/topic/events/append.h"
#include "store/topic/message.h"

/** The context of the typed store's functions. All fields are borrowed. */
struct typed_env {
    struct db *db;
    const struct names *names;
    const struct event_types *types; /* NULL: the scripts are not loaded */
    struct uuid_source *ids;
    const struct installation *installation;
    const struct clock *clock;
    bool notify;
    bool strict; /* text has the limits of a column */
    const struct log *log;
    const char *version; /* of the scripts */
    struct arena *arena;
};

struct typed_event {
    const struct event_type *type;
    struct message message; /* with the canonical payload */
    struct typed_rows *rows;
    const char *error;     /* why typed_store_load could not read it */
    bool own_id, own_time; /* the emitter supplied the id or the time */
    bool repeated;         /* already stored, or occurs earlier in its batch */
    /* If a handler made the event without an id: see model/cause.h. */
    uint32_t cause_bits;
    bool stamped;
    struct append_job job;
    /* The entry is not an event: it cancels the waiting jobs with the text
     * job.unique. It is marked `repeated`, so that nothing is stored for it. */
    bool cancels;
};

/** A stored event without its payload. */
struct typed_entry {
    struct uuid id;
    int64_t stored_at;
    struct text key;
    int64_t size;
};

struct typed_page {
    struct typed_entry after; /* the cursor; starts as zero */
    struct typed_entry *entries;
    struct text *ids;
    size_t count;
};

struct db_shape typed_store_shape(const struct typed_env *env,
                                  const struct typed_table *table);
struct text typed_store_id(struct arena *arena, const struct uuid *id);

/** Loads each event by its `type` and message.id. An event that is missing or
 * invalid gets an `error`. An event without a type is skipped. */
enum status typed_store_load(const struct typed_env *env,
                             struct typed_event *events, size_t count,
                             struct diag *diag) MUST_CHECK;

/** Queues the rows of the events that are not `repeated`. */
enum status typed_store_insert(const struct typed_env *env,
                               const struct typed_event *events, size_t count,
                               int64_t now, struct diag *diag) MUST_CHECK;

/** Reads the next events that were stored by the time `until`, and advances the
 * cursor. */
enum status typed_store_page(const struct typed_env *env,
                             const struct event_type *type, int64_t until,
                             struct typed_page *page,
                             struct diag *diag) MUST_CHECK;

enum status typed_store_delete(const struct typed_env *env,
                               const struct event_type *type,
                               const struct text *ids, size_t count,
                               struct diag *diag) MUST_CHECK;

#endif
