/*
 * Operations that describe the live scripts and their declarations.
 */
#ifndef HOST_OPS_OP_DECLARATIONS_H
#define HOST_OPS_OP_DECLARATIONS_H

#include "ops/ops.h"

extern const struct op op_declarations[];

#endif
