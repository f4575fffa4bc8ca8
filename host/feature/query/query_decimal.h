/*
 * Query decimal -- adapts a query to a database without a decimal type. It
 * describes the tables for query_walk.h, and binds the decimal arguments.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_DECIMAL_H
#define HOST_FEATURE_QUERY_QUERY_DECIMAL_H

#include "model/query_declaration.h"

struct query_adapted {
    struct db_sql sql;
    int *units; /* see query_decimal_units */
    size_t ncolumns;
    bool has_long_number; /* a literal or an argument has lost digits */
};

/** Rewrites adapted->sql in `arena` if the query has decimals, and converts the
 * values of its places. Returns the statuses of db_query. */
enum status query_decimal_adapt(struct db *db,
                                const struct query_declaration *query,
                                struct db_value *values, struct arena *arena,
                                struct query_adapted *adapted,
                                struct diag *diag) MUST_CHECK;

/** 2 if that column of the result has 1250 for 12.50, and 0 if it has 12.5. */
int query_decimal_units(const struct query_adapted *adapted, size_t column);

#endif
