/*
 * Operations on undelivered messages.
 */
#ifndef HOST_APP_OPS_LETTERS_OP_DEAD_LETTERS_H
#define HOST_APP_OPS_LETTERS_OP_DEAD_LETTERS_H

#include "app/ops/ops.h"

extern const struct op op_dead_letters[];

#endif
