/*
 * Operations on inboxes and their dead letters. call->data is a struct
 * op_inbox_result.
 */
#ifndef HOST_OPS_OP_INBOX_H
#define HOST_OPS_OP_INBOX_H

#include "inbox/inbox_letter.h"
#include "ops/ops.h"

struct op_inbox_result {
    struct inbox_letters letters; /* set by list and show */
    struct wire_message message;  /* set by show */
    int64_t changed;              /* set by retry, delete, pause and resume */
    int64_t refused;              /* set by retry */
};

extern const struct op op_inbox[];

#endif
