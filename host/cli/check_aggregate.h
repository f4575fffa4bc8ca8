/*
 * Check aggregate -- aggregates and decisions in the output of `moontide
 * check`.
 */
#ifndef HOST_CLI_CHECK_AGGREGATE_H
#define HOST_CLI_CHECK_AGGREGATE_H

#include "script/script.h"

/** Appends readable lines about an aggregate or a decision. */
void check_aggregate_print(struct buffer *out,
                           const struct declaration *aggregate);

/** Appends the decisions, or else the aggregates, as JSON array elements. */
void check_aggregate_write(struct buffer *out, const struct script *script,
                           bool decisions);

#endif
