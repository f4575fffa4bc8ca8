/*
 * SQLite decimals -- exact addition for moontide.add, because the + operator
 * converts text to floating point.
 */
#ifndef HOST_DRIVER_DB_SQLITE_SQLITE_DECIMAL_H
#define HOST_DRIVER_DB_SQLITE_SQLITE_DECIMAL_H

#include <sqlite3.h>

/** SQLITE_DECIMAL_ADD(stored, text) returns the sum as text. A NULL is treated
 * as 0. */
#define SQLITE_DECIMAL_ADD "moontide_decimal_add"

/** Returns SQLite's result code. */
int sqlite_decimal_register(sqlite3 *handle);

#endif
