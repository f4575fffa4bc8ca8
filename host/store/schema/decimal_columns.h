/*
 * Decimal columns -- converts the columns that hold a decimal's units under the
 * field's name (see DB_UNITS_SUFFIX). That changes the meaning of users' SQL,
 * so an accepted deployment does it, and not the migration. It covers the whole
 * database, including the tables of side-by-side rebuilds and typed events.
 */
#ifndef HOST_STORE_SCHEMA_DECIMAL_COLUMNS_H
#define HOST_STORE_SCHEMA_DECIMAL_COLUMNS_H

#include "driver/db/db.h"

/** Appends the columns to convert and the remedy, or nothing if there are none.
 * Without `deploys`, the remedy lists the statements. Statuses as db_query. */
enum status decimal_columns_find(struct db *db, bool deploys,
                                 struct buffer *message,
                                 struct diag *diag) MUST_CHECK;

/** REFUSED with that message, if there is one. */
enum status decimal_columns_check(struct db *db, bool deploys,
                                  struct diag *diag) MUST_CHECK;

/** Converts all or none. REFUSED if the database rejects a statement. Call it
 * outside a transaction. */
enum status decimal_columns_convert(struct db *db,
                                    struct diag *diag) MUST_CHECK;

#endif
