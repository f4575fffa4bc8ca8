/*
 * Copied rows -- a bulk statement that may stay queued after its caller
 * returns.
 */
#ifndef HOST_DRIVER_DB_DB_QUEUE_COPY_H
#define HOST_DRIVER_DB_DB_QUEUE_COPY_H

#include "driver/db/db.h"

/** Like db_queue_bulk, but borrows only the table's name and columns. */
enum status db_queue_copy(struct db *db, enum db_bulk what,
                          const struct db_table *table,
                          const struct db_value *values, size_t nrows,
                          int64_t tag, struct diag *diag) MUST_CHECK;

#endif
