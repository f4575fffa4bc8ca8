/*
 * The operation that forgets a subject. call->data is a struct erasure_report.
 */
#ifndef HOST_FEATURE_ERASURE_OP_FORGET_H
#define HOST_FEATURE_ERASURE_OP_FORGET_H

#include "app/ops/ops.h"
#include "feature/erasure/erasure.h"

extern const struct op op_forget[];

#endif
