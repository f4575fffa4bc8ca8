/*
 * Archive holds -- finds what still needs the events of a closed stream: a
 * subscriber, an undelivered message, a command result or a decision.
 */
#ifndef HOST_FEATURE_ARCHIVE_ARCHIVE_HOLDS_H
#define HOST_FEATURE_ARCHIVE_ARCHIVE_HOLDS_H

#include "base/map.h"
#include "feature/archive/archive_work.h"

/** Starts as zeros. */
struct archive_holds {
    struct arena arena;
    int64_t passed;      /* by every subscriber */
    const char *slowest; /* may be NULL */
    /* The keys are the positions of closing events. */
    struct map undelivered, commands;
    bool holds_reserved; /* an undelivered message is in work->record */
};

/** Reads the subscribers and the undelivered messages. `passed` is at most
 * `upto`. */
enum status archive_holds_read(const struct archive_work *work, int64_t upto,
                               struct archive_holds *holds,
                               struct diag *diag) MUST_CHECK;

/** Reads the command results, outside a transaction. Unless the run is dry, it
 * first deletes the expired ones. */
enum status archive_holds_read_commands(struct archive_work *work,
                                        struct archive_holds *holds,
                                        struct diag *diag) MUST_CHECK;

bool archive_holds_has(const struct map *streams, int64_t position);

/** Whether the tags of this event type keep its events in the store. */
bool archive_holds_type(const struct archive_work *work, struct text type);

void archive_holds_free(struct archive_holds *holds);

#endif
