/*
 * The operation that forgets a subject. call->data is a struct erasure_report.
 */
#ifndef HOST_OPS_OP_FORGET_H
#define HOST_OPS_OP_FORGET_H

#include "erasure/erasure.h"
#include "ops/ops.h"

extern const struct op op_forget[];

#endif
