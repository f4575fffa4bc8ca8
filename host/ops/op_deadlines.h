/*
 * Operations on saga deadlines. For fire, retry and delete, call->data is a
 * struct deadline_changed.
 */
#ifndef HOST_OPS_OP_DEADLINES_H
#define HOST_OPS_OP_DEADLINES_H

#include "consumer/operate/operate_deadlines.h"
#include "ops/ops.h"

extern const struct op op_deadlines[];

#define OP_DEADLINE_ADVICE                                                     \
    "the saga would wait forever without it; use `moontide sagas retry TYPE "  \
    "ID` to resend the pending command, or `moontide sagas confirm TYPE ID "   \
    "STEP` to mark it as done"

/** The data of deadlines.list and deadlines.show. */
struct op_deadline_list {
    struct deadline_list list;
    int64_t now; /* current time on the deadline clock */
};

/** Sets the `trace` of each listed deadline that has one. */
enum status op_deadlines_add_traces(struct op_call *call,
                                    struct deadline_list *list,
                                    struct diag *diag) MUST_CHECK;

#endif
