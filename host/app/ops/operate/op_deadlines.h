/*
 * Operations on saga deadlines.
 */
#ifndef HOST_APP_OPS_OPERATE_OP_DEADLINES_H
#define HOST_APP_OPS_OPERATE_OP_DEADLINES_H

#include "app/ops/ops.h"
#include "engine/operate/operate_deadlines.h"

extern const struct op op_deadlines[];

/** Describes a struct deadline_listed. */
extern const struct result_type op_deadline_type;

#endif
