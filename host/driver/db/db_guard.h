/*
 * Guard -- a query that must pass before the connection's next commit. It
 * travels with the next statement. A commit with no earlier round trip waits
 * for the answer, unless the server can check a count of rows itself.
 */
#ifndef HOST_DRIVER_DB_DB_GUARD_H
#define HOST_DRIVER_DB_DB_GUARD_H

#include "driver/db/db.h"

/** The statements, `arg` and the texts of `params` are borrowed. */
struct db_guard {
    const struct db_sql *query; /* has exactly one row */
    db_row_fn judge;            /* must not use the connection */
    void *arg;
    /** NULL without DB_SEES_EARLIER. It has one row unless `judge` would fail.
     */
    const struct db_sql *assertion;
    /** Each statement takes its number of them, from the first. */
    struct db_value params[3];
    size_t query_params, assertion_params;
};

/** Queues the query. If it gets no answer, the commit repeats it. Once `judge`
 * has failed, every call on this handle returns that failure, even after
 * db_reopen. */
void db_guard(struct db *db, const struct db_guard *guard);

/** The failure of `judge`, or NULL. */
const struct diag *db_guard_failure(const struct db *db);

/** Forgets the guard and its failure. Call it after db_rollback. */
void db_guard_end(struct db *db);

/** For db_flush: whether only the query is queued, which can wait for the next
 * statement. */
bool db_guard_is_alone(const struct db *db);

/** For db_commit: makes the commit depend on an answer that is still missing.
 */
enum status db_guard_settle(struct db *db, struct diag *diag) MUST_CHECK;

#endif
