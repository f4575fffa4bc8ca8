/*
 * Long reads -- ends a statement that nobody awaits, and trims the log that
 * overlapping readers keep from shrinking.
 */
#ifndef HOST_DRIVER_DB_DB_LONG_READ_H
#define HOST_DRIVER_DB_DB_LONG_READ_H

#include "driver/db/db.h"

#include <stdatomic.h>

/** Once another thread sets *abandoned, a statement under db_deadline ends as
 * if its deadline had passed. The flag is borrowed until a call with NULL. A
 * driver that cannot do this lets the statement run. */
void db_long_read_watch(struct db *db, const atomic_bool *abandoned);

/** The size of the write-ahead log, in percent of its usual limit; 0 if readers
 * cannot make it grow. With `trim`, it first empties the log if no other
 * connection uses it. Call it outside a transaction. */
int64_t db_long_read_log(struct db *db, bool trim);

#endif
