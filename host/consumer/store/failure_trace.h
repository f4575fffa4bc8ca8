/*
 * Failure traces -- the stack traces of undelivered messages. They have an
 * optional table of their own, because older hosts must still be able to read
 * and write the undelivered rows.
 *
 * Nothing else updates that table. A trace therefore stores a hash of its
 * reason and is ignored once the row has another one, and a sweep deletes the
 * traces whose rows are gone.
 */
#ifndef HOST_CONSUMER_STORE_FAILURE_TRACE_H
#define HOST_CONSUMER_STORE_FAILURE_TRACE_H

#include "consumer/store/dead_letter.h"
#include "consumer/store/undelivered.h"

/** Queues the traces of the entries that have one. Each entry must have the key
 * and partition of its row. `arena` holds the values until they are sent. */
enum status failure_trace_write(struct db *db, const struct names *names,
                                const char *consumer_id, const char *source,
                                const struct undelivered_entry *entries,
                                size_t count, struct arena *arena,
                                struct diag *diag) MUST_CHECK;

/** Sets the `trace` of each dead letter that has one, allocated in `arena`. */
enum status failure_trace_read(struct db *db, const struct catalog *catalog,
                               struct letters *letters, struct arena *arena,
                               struct diag *diag) MUST_CHECK;

/** Checks about `limit` traces after the message position *after, and deletes
 * those without a row. Advances *after, or sets it to 0 at the end. */
enum status failure_trace_sweep(struct db *db, const struct catalog *catalog,
                                int64_t *after, int64_t limit,
                                struct diag *diag) MUST_CHECK;

#endif
