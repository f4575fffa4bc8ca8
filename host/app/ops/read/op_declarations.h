/*
 * Operations that describe the live scripts and their declarations.
 */
#ifndef HOST_APP_OPS_READ_OP_DECLARATIONS_H
#define HOST_APP_OPS_READ_OP_DECLARATIONS_H

#include "app/ops/ops.h"

extern const struct op op_declarations[];

#endif
