#include "driver/db/exact.h"

#include "driver/db/driver.h"

#include <stdio.h>
#include <stdlib.h>

bool exact_origin(const struct db_rows *rows, size_t column, const char **table,
                  const char **name)
{
    return rows->driver->column_origin != NULL &&
           rows->driver->column_origin(rows, column, table, name);
}

bool exact_fits(double number)
{
    char text[32];

    (void)snprintf(text, sizeof(text), "%.*g", EXACT_DIGITS, number);
    return strtod(text, NULL) == number;
}
