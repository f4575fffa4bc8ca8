/*
 * Query exact -- replaces a statement's floating-point arithmetic by the
 * functions of driver/db/exact.h. Otherwise 0.70 + 0.10 would be below 0.80.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_EXACT_H
#define HOST_FEATURE_QUERY_QUERY_EXACT_H

#include "feature/query/query_text.h"

/** Replaces sum and avg. */
void query_exact_sums(struct query_text *text);
/** Replaces the operators, round, and casts to a decimal. */
void query_exact_arithmetic(struct query_text *text);

#endif
