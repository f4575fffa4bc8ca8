/*
 * Failure columns -- a failure in a row of CONSUMER_UNDELIVERED_MESSAGES or
 * SAGA_DEADLINES. Its three columns are always written together.
 */
#ifndef HOST_ENGINE_ROWS_FAILURE_COLUMNS_H
#define HOST_ENGINE_ROWS_FAILURE_COLUMNS_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "engine/rows/failure.h"

#define FAILURE_COLUMN_COUNT 3
#define FAILURE_COLUMNS                                                        \
    {"failure_reason", DB_TEXT, DB_SET}, {"failure_class", DB_TEXT, DB_SET},   \
    {                                                                          \
        "stack_trace", DB_TEXT, DB_SET                                         \
    }

/** The values borrow from `failure`. Without one, they are NULL. */
static inline void failure_columns_fill(struct db_value *values,
                                        const struct failure *failure)
{
    const bool traced = failure != NULL && failure->trace[0] != '\0';

    values[0] = db_string(failure != NULL ? failure->reason : NULL);
    values[1] = db_string(failure != NULL ? failure->class : NULL);
    values[2] = db_string(traced ? failure->trace : NULL);
}

/** Copies a class or a stack trace into `arena`. Returns NULL for NULL. */
static inline const char *failure_column(struct db_rows *row, size_t column,
                                         struct arena *arena)
{
    return db_is_null(row, column)
               ? NULL
               : arena_string(arena, db_get_text(row, column));
}

#endif
