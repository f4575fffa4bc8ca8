/*
 * Exact -- what the driver of a database without a decimal type provides, so
 * that declared queries can compute with money. A decimal travels as the
 * nearest double, which identifies it up to EXACT_DIGITS digits.
 */
#ifndef HOST_DRIVER_DB_EXACT_H
#define HOST_DRIVER_DB_EXACT_H

#include "driver/db/db.h"

#define EXACT_DIGITS 15
#define EXACT_UNITS  1e15

/* SQL functions. A double that is no such decimal is treated as a double. */
#define EXACT_READ  "moontide_decimal" /* (stored integer, scale) */
#define EXACT_CALC  "moontide_calc"    /* (a, '+', b, ...), from the left */
#define EXACT_ROUND "moontide_round"
#define EXACT_SUM   "moontide_sum"
#define EXACT_AVG   "moontide_avg"

#define EXACT_CALC_OPERATORS 60 /* in one call */

/** Finds the stored column that a result's column returns unchanged. False for
 * an expression. The names live as long as the result. */
bool exact_origin(const struct db_rows *rows, size_t column, const char **table,
                  const char **name);

/** Whether the double is the nearest one to a decimal of EXACT_DIGITS. */
bool exact_fits(double number);

#endif
