/*
 * Query exact -- gives operators and calls their types, and replaces those that
 * compute with a decimal by the functions of driver/db/exact.h. Otherwise
 * 0.70 + 0.10 would be below 0.80.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_EXACT_H
#define HOST_FEATURE_QUERY_QUERY_EXACT_H

#include "feature/query/query_value.h"

/** Takes the operands of `a + b - c` or `a * b / c`. An operator is the token
 * after its left operand. */
struct query_value query_exact_chain(struct query_editor *editor,
                                     struct query_value *operands,
                                     size_t count);

/** Gives `call`, whose first token is a function's name, its type. */
void query_exact_call(struct query_editor *editor, struct query_value *call,
                      struct query_value *args, size_t count);

/** The same for a CAST of `operand`. */
void query_exact_cast(struct query_editor *editor, struct query_value *cast,
                      struct query_value *operand);

#endif
