/*
 * Close operation -- appends stream.Closed to a stream.
 */
#ifndef HOST_OPS_OP_CLOSE_H
#define HOST_OPS_OP_CLOSE_H

#include "ops/ops.h"

extern const struct op op_close[];

#endif
