/*
 * Saga deadlines -- buffers the deadlines that a saga's handlers set, move and
 * cancel, so that a failed call can be undone. They are written at the end of
 * the batch, in its transaction. A name is unique per saga, so setting it again
 * moves the deadline.
 *
 * A deadline never fires on a later instance with the same saga id. Completing
 * or deleting an instance deletes its deadlines in the same transaction. Each
 * setting gets a new id, and firing must delete the row with that id, so a
 * batch cannot commit if the row was deleted or moved meanwhile. A fenced
 * transaction sets nothing. Finally, in case an instance was deleted by hand,
 * the row carries the instance's id, which the saga compares before it runs a
 * handler.
 */
#ifndef HOST_MODEL_SAGA_SAGA_DEADLINE_H
#define HOST_MODEL_SAGA_SAGA_DEADLINE_H

#include "base/arena.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/uuid.h"
#include "driver/db/db.h"
#include "store/schema/names.h"

struct saga_deadlines; /* model/saga/saga_deadline.c */

/** All pointers are borrowed. */
struct saga_deadlines_options {
    const char *saga_type; /* the consumer's name */
    struct db *db;         /* supplies the clock; see engine/rows/deadline.h */
    const struct names *names;
    struct uuid_source *ids;
    const struct clock *clock;
    int64_t payload_limit; /* bytes, limits.payload */
};

struct saga_deadlines *
saga_deadlines_new(const struct saga_deadlines_options *options);
void saga_deadlines_free(
    struct saga_deadlines *deadlines); /* NULL is allowed */

/** The saga that a deadline belongs to. Copied. */
struct saga_deadline_of {
    struct text saga_id;
    struct uuid instance; /* id of its row in SAGA_INSTANCES */
    int partition;
};

/** A deadline to set. Copied. */
struct saga_deadline_set {
    const struct uuid *id; /* id of the row; NULL: generate one */
    struct text name;
    bool relative;        /* at_us is a delay from now */
    int64_t at_us;        /* otherwise microseconds since 1970 */
    int64_t least_us;     /* minimum delay from now; 0: none */
    struct text payload;  /* JSON; .data is NULL if there is none */
    struct text metadata; /* JSON object, as for an emitted event */
};

/**
 * Sets or moves a deadline. `due_at` (may be NULL) receives its due time.
 * INVALID if the name is empty or over 255 characters, the time is outside the
 * years 0 to 9999, or the payload exceeds the limit. Other statuses come from
 * occasional reads of the database's clock.
 */
enum status saga_deadlines_set(struct saga_deadlines *deadlines,
                               const struct saga_deadline_of *of,
                               const struct saga_deadline_set *set,
                               int64_t *due_at, struct diag *diag) MUST_CHECK;
/** Cancels a deadline, if it exists. */
void saga_deadlines_cancel(struct saga_deadlines *deadlines,
                           const struct saga_deadline_of *of, struct text name);
/**
 * Cancels all of a saga's deadlines, including stored ones, when it completes
 * or is deleted. Deadlines set afterwards are kept.
 */
void saga_deadlines_clear(struct saga_deadlines *deadlines,
                          const struct saga_deadline_of *of);
/**
 * Whether a call in this batch that was not undone has set, moved or cancelled
 * the deadline. Its stored row is then out of date.
 */
bool saga_deadlines_changed(const struct saga_deadlines *deadlines,
                            struct text saga_id, struct text name) MUST_CHECK;
/**
 * Deletes the row of a fired or obsolete deadline (struct unit's deadline). The
 * delete precedes any new deadline that its handler sets under that name.
 */
void saga_deadlines_fired(struct saga_deadlines *deadlines,
                          const struct uuid *id);

void saga_deadlines_batch_begin(struct saga_deadlines *deadlines);
/** Starts a call. Its changes can be undone until the next call starts. */
void saga_deadlines_call_begin(struct saga_deadlines *deadlines);
void saga_deadlines_call_undo(struct saga_deadlines *deadlines);
/**
 * Queues all changes in at most four statements. The commit returns CONFLICT if
 * a fired row is missing.
 */
enum status saga_deadlines_send(struct saga_deadlines *deadlines, struct db *db,
                                struct diag *diag) MUST_CHECK;

/** Returns the earliest due time that was set since this function was last
 * called, even by batches that did not commit, or INT64_MAX if none was set. */
int64_t saga_deadlines_earliest(struct saga_deadlines *deadlines);

/** Queues one deadline, with its id and an absolute time, in a transaction
 * outside a batch. Its texts are borrowed until the queue is sent. */
enum status saga_deadlines_put(const struct saga_deadlines_options *options,
                               const struct saga_deadline_of *of,
                               const struct saga_deadline_set *set,
                               struct arena *arena,
                               struct diag *diag) MUST_CHECK;

/**
 * Queues the deletion of all deadlines of some sagas. Use it in a transaction
 * that deletes instances outside a batch.
 */
enum status saga_deadlines_delete(struct db *db, const char *saga_type,
                                  const struct text *saga_ids, size_t count,
                                  struct diag *diag) MUST_CHECK;

#endif
