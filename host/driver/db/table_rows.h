/*
 * Table rows -- reads and inserts whole rows of a table whose columns are known
 * only at run time. Statuses as db_query.
 */
#ifndef HOST_DRIVER_DB_TABLE_ROWS_H
#define HOST_DRIVER_DB_TABLE_ROWS_H

#include "driver/db/db.h"
#include "driver/db/shape.h"

/** One value per column of the shape, valid during the call. Timestamps and
 * UUIDs are text. The function must not use the connection. */
typedef enum status (*table_rows_fn)(void *arg, const struct db_value *row,
                                     struct diag *diag);

/** Streams the rows for which the text `column` equals `value`, or all rows if
 * `column` is NULL. */
enum status table_rows_each(struct db *db, const struct db_shape *shape,
                            const char *column, struct text value,
                            table_rows_fn fn, void *arg,
                            struct diag *diag) MUST_CHECK;

/** Inserts a row in the form that table_rows_each provides. The row may come
 * from another dialect. */
enum status table_rows_insert(struct db *db, const struct db_shape *shape,
                              const struct db_value *row,
                              struct diag *diag) MUST_CHECK;

/** Appends a CREATE TABLE with the types and primary key of a described table.
 * A `local` table belongs to its session, and needs DB_DDL_WAITS. */
void table_rows_print_create(const struct db *db, const struct db_shape *shape,
                             bool local, struct buffer *out);

#endif
