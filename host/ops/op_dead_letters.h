/*
 * Operations on undelivered messages.
 */
#ifndef HOST_OPS_OP_DEAD_LETTERS_H
#define HOST_OPS_OP_DEAD_LETTERS_H

#include "ops/ops.h"

extern const struct op op_dead_letters[];

#endif
