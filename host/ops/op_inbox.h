/*
 * Operations on inboxes and their dead letters.
 */
#ifndef HOST_OPS_OP_INBOX_H
#define HOST_OPS_OP_INBOX_H

#include "ops/ops.h"

extern const struct op op_inbox[];

#endif
