/*
 * Guard -- a query that must pass before the connection's next commit. It
 * travels with the next statement, so it needs a round trip of its own only in
 * a transaction that has not waited for any answer.
 */
#ifndef HOST_DRIVER_DB_DB_GUARD_H
#define HOST_DRIVER_DB_DB_GUARD_H

#include "driver/db/db.h"

/** Judges the query's row. It must not use the connection. */
typedef enum status (*db_guard_fn)(struct db_rows *row, struct diag *diag);

/** Queues the borrowed query, which has no parameters and returns exactly one
 * row. If it gets no answer, the commit repeats it. Once `judge` has failed,
 * every call on this handle returns that failure, even after db_reopen. */
void db_guard(struct db *db, const struct db_sql *query, db_guard_fn judge);

/** The failure of `judge`, or NULL. */
const struct diag *db_guard_failure(const struct db *db);

/** For db_commit: waits for the answer that is still missing. */
enum status db_guard_settle(struct db *db, struct diag *diag) MUST_CHECK;

#endif
