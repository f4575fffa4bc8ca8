/*
 * Close operation -- appends stream.Closed to a stream.
 */
#ifndef HOST_APP_OPS_OPERATE_OP_CLOSE_H
#define HOST_APP_OPS_OPERATE_OP_CLOSE_H

#include "app/ops/ops.h"

extern const struct op op_close[];

#endif
