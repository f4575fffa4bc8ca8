/*
 * Failure traces -- the stack traces of undelivered messages, jobs, deadlines
 * and inbox letters. They have an optional table of their own, because older
 * hosts must still be able to read and write the failed rows.
 *
 * Nothing else updates that table. A trace therefore stores a hash of its
 * reason's class and location, and is ignored once the row has another cause. A
 * sweep deletes the traces whose failures are gone.
 */
#ifndef HOST_ENGINE_ROWS_FAILURE_TRACE_H
#define HOST_ENGINE_ROWS_FAILURE_TRACE_H

#include "engine/rows/dead_letter.h"
#include "engine/rows/undelivered.h"

/** Queues the traces of the entries that have one. Each entry must have the key
 * and partition of its row. `arena` holds the values until they are sent. */
enum status failure_trace_write(struct db *db, const struct names *names,
                                const char *consumer_id, const char *source,
                                const struct undelivered_entry *entries,
                                size_t count, struct arena *arena,
                                struct diag *diag) MUST_CHECK;

/** Sets the `trace` of each dead letter that has one, allocated in `arena`. */
enum status failure_trace_read(struct db *db, struct letters *letters,
                               struct arena *arena,
                               struct diag *diag) MUST_CHECK;

/** The owner of a trace. Except for a message, the negated value is stored as
 * the position, and the id of the owner's row as the consumer id. */
enum trace_owner {
    TRACE_OF_MESSAGE,
    TRACE_OF_JOB,
    TRACE_OF_DEADLINE,
    TRACE_OF_INBOX_LETTER,
    TRACE_OWNERS,
};

/** The failure of a job, a deadline or an inbox letter. */
struct failed_row {
    struct uuid id;
    const char *reason, *trace; /* may be NULL */
};

/** Queues the traces of the rows that have one. The ids must be distinct.
 * `arena` holds the values until they are sent. */
enum status failure_trace_write_rows(struct db *db, const struct names *names,
                                     enum trace_owner owner,
                                     const struct failed_row *rows,
                                     size_t count, struct arena *arena,
                                     struct diag *diag) MUST_CHECK;

/** Sets the `trace` of each row that has one, allocated in `arena`. */
enum status failure_trace_read_rows(struct db *db, enum trace_owner owner,
                                    struct failed_row *rows, size_t count,
                                    struct arena *arena,
                                    struct diag *diag) MUST_CHECK;

/** The progress of a sweep through one owner's traces. */
struct trace_sweep {
    enum trace_owner owner;
    int64_t after_position;
    struct uuid after_id;
};

/** The table that a sweep of this owner's traces reads. */
enum table_id failure_trace_owner_table(enum trace_owner owner);

/** Checks about `limit` more traces, and deletes those whose failures are gone.
 * Advances `sweep`, to the next owner after the last page. */
enum status failure_trace_sweep(struct db *db, struct trace_sweep *sweep,
                                int64_t limit, struct diag *diag) MUST_CHECK;

#endif
