/*
 * Yielding -- short lock waits for a connection that serves many clients, so
 * that one locked stream does not delay the writes to other streams.
 */
#ifndef HOST_DRIVER_DB_DB_YIELD_H
#define HOST_DRIVER_DB_DB_YIELD_H

#include "driver/db/db.h"

/** Makes db_begin set this lock wait; DB_WAIT_USUAL ends the yielding. */
void db_yield(struct db *db, enum db_wait wait);
/** Sets the lock wait of a new transaction. Only db_begin calls it. */
enum status db_yield_begin(struct db *db, struct diag *diag) MUST_CHECK;
/** Without DB_CAN_SEQUENCE, all appends queue for a counter row. A transaction
 * therefore waits as usual for that row, and yields only while it is `held`. */
enum status db_yield_counter(struct db *db, bool held,
                             struct diag *diag) MUST_CHECK;
/** Whether the current or last transaction has a shortened lock wait. */
bool db_yields(const struct db *db);

#endif
