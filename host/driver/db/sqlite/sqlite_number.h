/*
 * SQLite number -- decimal arithmetic on SQLite's integers and doubles, for the
 * functions of sqlite_exact.c.
 */
#ifndef HOST_DRIVER_DB_SQLITE_SQLITE_NUMBER_H
#define HOST_DRIVER_DB_SQLITE_SQLITE_NUMBER_H

#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

struct sqlite_number {
    int type; /* SQLITE_NULL, SQLITE_INTEGER or SQLITE_FLOAT */
    int64_t integer;
    double real;   /* also set for an integer */
    bool lost;     /* it stands for a number with more digits */
    bool too_long; /* that number is an amount, not a quotient */
};

/** Like SQLite's operators, takes the number at the start of a text. */
struct sqlite_number sqlite_number_of(sqlite3_value *value);
/** The same, but corrects a double that SQLite has parsed from a decimal. */
struct sqlite_number sqlite_number_parsed(sqlite3_value *value);

/** The value of a count of 10^-scale. */
struct sqlite_number sqlite_number_read(struct sqlite_number units, int scale);
/** A number that compares with each count of 10^-scale as `value` compares with
 * the value of that count. */
struct sqlite_number sqlite_number_stored(sqlite3_value *value, int scale);

/** `sign` is an arithmetic operator or EXACT_QUOTIENT. */
struct sqlite_number sqlite_number_apply(struct sqlite_number a, int sign,
                                         struct sqlite_number b);
/** Rounds half away from zero, as the servers round decimals. */
struct sqlite_number sqlite_number_round(struct sqlite_number n, double places);

/** All zeros is an empty sum. */
struct sqlite_total {
    __extension__ __int128 units;
    int scale;
    double rest, error; /* the values that are no decimals, compensated */
    int64_t count, reals;
    bool lost;
};

/** Adds a number that is not NULL, or removes it if `sign` is -1. */
void sqlite_number_add(struct sqlite_total *total, struct sqlite_number n,
                       int sign);
struct sqlite_number sqlite_number_sum(const struct sqlite_total *total);
struct sqlite_number sqlite_number_average(const struct sqlite_total *total);

#endif
