/*
 * Operations on the outbox and its publishers.
 */
#ifndef HOST_OPS_OP_OUTBOX_H
#define HOST_OPS_OP_OUTBOX_H

#include "ops/ops.h"

extern const struct op op_outbox[];

#endif
