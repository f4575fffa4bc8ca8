/*
 * On commit -- delays a call until the open transaction has committed. A
 * rollback cancels the call, and so does a rollback to an earlier savepoint.
 * No statement is sent.
 */
#ifndef HOST_DRIVER_DB_DB_ON_COMMIT_H
#define HOST_DRIVER_DB_DB_ON_COMMIT_H

#include "base/text.h"

struct db;

/** It must not use the connection. */
typedef void (*db_on_commit_fn)(void *arg, struct text data);

/** Copies `data`; `arg` must outlive the transaction. Only a successful
 * answer to the commit makes the call, so a commit in doubt makes none. */
void db_on_commit(struct db *db, db_on_commit_fn call, void *arg,
                  struct text data);

/* For this folder: */

/** Makes the calls, in the order of their registration. */
void db_on_commit_run(const struct db *db);
/** Passes the calls to the commit whose answer is pending. */
void db_on_commit_hold(struct db *db);
/** Makes or cancels the calls of that commit. */
void db_on_commit_settle(struct db *db, bool committed);
/** Cancels the calls that were registered under `depth` or more savepoints. */
void db_on_commit_cancel(struct db *db, int depth);
/** Passes the calls of a released savepoint to the enclosing one. */
void db_on_commit_release(struct db *db);

#endif
