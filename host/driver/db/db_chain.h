/*
 * Chained transactions -- a commit shares a round trip with the first
 * statements of the next transaction.
 */
#ifndef HOST_DRIVER_DB_DB_CHAIN_H
#define HOST_DRIVER_DB_DB_CHAIN_H

#include "driver/db/db.h"

/**
 * Queues the commit and leaves a new transaction open, if the connection can do
 * that. Otherwise it is db_commit; db_in_transaction tells which happened.
 *
 * If the call that sends the queue fails, the outcome of the commit is unknown.
 * The transaction must have no savepoint, db_lock_wait or db_on_commit.
 */
enum status db_chain(struct db *db, struct diag *diag) MUST_CHECK;

#endif
