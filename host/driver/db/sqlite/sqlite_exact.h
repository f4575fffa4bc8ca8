/*
 * SQLite exact -- the SQL functions of driver/db/exact.h.
 */
#ifndef HOST_DRIVER_DB_SQLITE_SQLITE_EXACT_H
#define HOST_DRIVER_DB_SQLITE_SQLITE_EXACT_H

#include <sqlite3.h>

/** Returns SQLite's result code. */
int sqlite_exact_register(sqlite3 *handle);

#endif
