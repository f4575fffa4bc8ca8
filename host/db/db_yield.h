/*
 * Yielding -- short lock waits for a connection that serves many clients, so
 * that one locked stream does not delay the writes to other streams.
 */
#ifndef HOST_DB_DB_YIELD_H
#define HOST_DB_DB_YIELD_H

#include "db/db.h"

/** Makes db_begin set this lock wait; DB_WAIT_USUAL ends the yielding. It has
 * no effect without DB_CAN_SEQUENCE, where all appends wait for the same lock.
 */
void db_yield(struct db *db, enum db_wait wait);
bool db_yields(const struct db *db);

#endif
