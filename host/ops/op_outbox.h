/*
 * Operations on the outbox. call->data is a struct outbox_rows for list and
 * show, and otherwise an int64_t count.
 */
#ifndef HOST_OPS_OP_OUTBOX_H
#define HOST_OPS_OP_OUTBOX_H

#include "ops/ops.h"
#include "outbox/outbox_list.h"

extern const struct op op_outbox[];

#endif
