/*
 * Query params -- gives each parameter of a query's statement its value.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_PARAMS_H
#define HOST_FEATURE_QUERY_QUERY_PARAMS_H

#include "model/query_declaration.h"

struct query_params {
    struct db_sql sql;
    struct db_value *values;
    size_t count;
    bool could_share; /* `share_untyped` would give another statement */
};

/**
 * `values` has one value for each argument. The result lives in `arena`.
 *
 * A server that compares GROUP BY with the select list needs one parameter for
 * all places of an argument. It infers one type per parameter, however, and a
 * text may be compared with columns of several types. An untyped value is
 * therefore shared only with `share_untyped`.
 */
struct query_params query_params_make(const struct db *db,
                                      const struct query_declaration *query,
                                      const struct db_value *values,
                                      bool share_untyped, struct arena *arena);

#endif
