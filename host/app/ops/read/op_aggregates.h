/*
 * The operation aggregates.show. Its call->data is a struct aggregate_state.
 */
#ifndef HOST_APP_OPS_READ_OP_AGGREGATES_H
#define HOST_APP_OPS_READ_OP_AGGREGATES_H

#include "app/ops/ops.h"
#include "model/aggregate/aggregate_state.h"

extern const struct op op_aggregates[];

#endif
