/*
 * Exact -- what the driver of a database without a decimal type provides, so
 * that declared queries can compute with money. A decimal travels as the
 * nearest double, which identifies it up to EXACT_DIGITS digits.
 */
#ifndef HOST_DRIVER_DB_EXACT_H
#define HOST_DRIVER_DB_EXACT_H

#include "base/buffer.h"
#include "driver/db/db.h"

#define EXACT_DIGITS    15
#define EXACT_UNITS     1e15
#define EXACT_SCALE_MAX 18

/* The database may parse a number with more places into a neighbour of the
 * nearest double. */
#define EXACT_PARSED_PLACES 4

/* SQL functions. A double that is no such decimal is treated as a double. The
 * first three fail for an amount with more digits, unless their name has the
 * suffix EXACT_LENIENT. */
#define EXACT_READ    "moontide_decimal" /* (stored integer, scale) */
#define EXACT_CALC    "moontide_calc"    /* (a, '+', b, ...), from the left */
#define EXACT_SUM     "moontide_sum"
#define EXACT_LENIENT "_lenient"
#define EXACT_AVG     "moontide_avg"
#define EXACT_ROUND   "moontide_round"
#define EXACT_CAST    "moontide_cast"   /* rounds, but keeps an integer */
#define EXACT_NUMBER  "moontide_number" /* of a text or a parsed number */
#define EXACT_STORED  "moontide_stored" /* (number, scale), for comparing */
#define EXACT_NEXT    "moontide_next"   /* (number, 1 or -1): the next double */
#define EXACT_TEXT    "moontide_text"   /* of a number, without an exponent */
#define EXACT_LOSSES  "moontide_losses"

/* Orders texts by the numbers that they spell, with any number of digits. */
#define EXACT_COLLATION "moontide_decimal"

#define EXACT_CALC_OPERATORS 60  /* in one call */
#define EXACT_QUOTIENT       ':' /* divides integers with a fraction too */

/** The significant digits of a number in a text. */
struct exact_digits {
    int sign;          /* -1, 0 or 1 */
    const char *first; /* a point may stand between the digits */
    long count;
    long point; /* the number is 0.DIGITS * 10^point */
};

/** False unless the text is a number, with or without an exponent. */
bool exact_scan(struct text text, struct exact_digits *digits);

/** Appends the first EXACT_DIGITS digits of a finite number, without an
 * exponent and without trailing zeros after the point. */
void exact_print(double number, struct buffer *out);

/** Whether the double is the nearest one to a decimal of EXACT_DIGITS. */
bool exact_fits(double number);

/** Counts the results of the connection's functions that have lost digits. Such
 * a result can look exact. Returns the statuses of db_query. */
enum status exact_losses(struct db *db, int64_t *count,
                         struct diag *diag) MUST_CHECK;

#endif
