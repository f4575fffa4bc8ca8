/*
 * Operations on the outbox and its publishers.
 */
#ifndef HOST_FEATURE_OUTBOX_OP_OUTBOX_H
#define HOST_FEATURE_OUTBOX_OP_OUTBOX_H

#include "app/ops/ops.h"

extern const struct op op_outbox[];

#endif
