/*
 * Query compare -- makes the operands of a comparison comparable as decimals.
 * It converts the side that is no column, so that an index still applies.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_COMPARE_H
#define HOST_FEATURE_QUERY_QUERY_COMPARE_H

#include "feature/query/query_value.h"

enum query_test {
    QUERY_OPERATOR, /* such as = or <, in the token after the first value */
    QUERY_SAME,     /* IS, CASE x WHEN, NULLIF, or IN with a subquery */
    QUERY_IN_LIST,
    QUERY_BETWEEN,
};

/** Compares the first value with each of the others. They may be rows. */
void query_compare(struct query_editor *editor, enum query_test test,
                   struct query_value *values, size_t count);

#endif
