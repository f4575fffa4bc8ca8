/*
 * Queued queries -- several queries in one round trip.
 */
#ifndef HOST_DRIVER_DB_DB_QUEUE_QUERY_H
#define HOST_DRIVER_DB_DB_QUEUE_QUERY_H

#include "driver/db/db.h"

/**
 * Like db_queue, for a statement of the host that returns rows. `fn` receives
 * them during the call that sends the queue, or at once if the driver has no
 * pipeline. It must not use the connection. The whole result may be held in
 * memory.
 *
 * A failure of `fn` is that of the statement, but later statements may have
 * run. If COMMIT was among them, db_commit returns LOST.
 *
 * Outside a transaction, the statement may only read. `arg` must stay valid
 * until the queue is sent, or until db_rollback drops it, which it also does
 * outside a transaction.
 */
enum status db_queue_query(struct db *db, struct db_statement statement,
                           db_row_fn fn, void *arg, int64_t tag,
                           struct diag *diag) MUST_CHECK;

/** A db_row_fn that stores the first column in an int64_t, unless it is NULL.
 */
enum status db_queue_query_int64(void *value, struct db_rows *row,
                                 struct diag *diag);

/** Whether the queue holds more than savepoints and releases. */
bool db_queue_has_statements(const struct db *db);

/** Queues the query that db_clock would soon need, if any. */
enum status db_clock_queue(struct db *db, struct diag *diag) MUST_CHECK;

#endif
