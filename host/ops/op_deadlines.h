/*
 * Operations on saga deadlines.
 */
#ifndef HOST_OPS_OP_DEADLINES_H
#define HOST_OPS_OP_DEADLINES_H

#include "consumer/operate/operate_deadlines.h"
#include "ops/ops.h"

extern const struct op op_deadlines[];

/** Describes a struct deadline_listed. */
extern const struct result_type op_deadline_type;

/** Sets the `trace` of each listed deadline that has one. */
enum status op_deadlines_add_traces(struct op_call *call,
                                    struct deadline_list *list,
                                    struct diag *diag) MUST_CHECK;

#endif
