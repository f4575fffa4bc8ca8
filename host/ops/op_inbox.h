/*
 * Operations on inboxes and their dead letters. call->data is a struct
 * op_inbox_result.
 */
#ifndef HOST_OPS_OP_INBOX_H
#define HOST_OPS_OP_INBOX_H

#include "inbox/inbox_letter.h"
#include "ops/ops.h"

struct op_inbox_result {
    struct inbox_letters letters; /* list, show */
    struct wire_message message;  /* show */
    int64_t changed;              /* retry, delete, pause, resume */
    int64_t refused;              /* retry */
};

extern const struct op op_inbox[];

#endif
