/*
 * Operations on inboxes and their dead letters.
 */
#ifndef HOST_FEATURE_INBOX_OP_INBOX_H
#define HOST_FEATURE_INBOX_OP_INBOX_H

#include "app/ops/ops.h"

extern const struct op op_inbox[];

#endif
