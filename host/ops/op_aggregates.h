/*
 * The operation aggregates.show. Its call->data is a struct aggregate_state.
 */
#ifndef HOST_OPS_OP_AGGREGATES_H
#define HOST_OPS_OP_AGGREGATES_H

#include "model/aggregate/aggregate_state.h"
#include "ops/ops.h"

extern const struct op op_aggregates[];

#endif
