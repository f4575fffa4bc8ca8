/*
 * Query -- binds the arguments of a declared query, and runs it.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_H
#define HOST_FEATURE_QUERY_QUERY_H

#include "model/query_declaration.h"

struct query_arg {
    const char *name;
    struct text value; /* TEXT_NONE: null */
};

struct query_result {
    struct buffer rows; /* JSON objects, separated by commas */
    int64_t count;
    bool replaying; /* `projection` is, so the rows are incomplete */
    char projection[256];
    bool truncated;
};

/** Returns one value for each declared argument. USAGE for an argument that is
 * unknown, repeated, missing or invalid. */
enum status query_bind(const struct query_declaration *query,
                       const struct query_arg *given, size_t count,
                       struct arena *arena, struct db_value **values,
                       struct diag *diag) MUST_CHECK;

/** Runs the query in its own read-only transaction. With a NULL `result`, it
 * only checks the columns. FAILED at the time limit, and PERMANENT if the
 * statement fails or its rows do not fit the fields. The caller frees
 * result->rows, even after a failure. */
enum status query_run(struct db *db, const struct query_declaration *query,
                      const struct db_value *values, int64_t time_limit_us,
                      struct query_result *result,
                      struct diag *diag) MUST_CHECK;

#endif
