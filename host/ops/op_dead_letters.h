/*
 * Operations on undelivered messages. The data of list and show is a struct
 * letters, and that of retry and delete a struct dead_letters_result.
 */
#ifndef HOST_OPS_OP_DEAD_LETTERS_H
#define HOST_OPS_OP_DEAD_LETTERS_H

#include "consumer/operate/operate_dead_letters.h"
#include "ops/ops.h"

extern const struct op op_dead_letters[];

#endif
