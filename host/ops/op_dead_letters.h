/*
 * Operations on undelivered messages. call->data is a struct letters for list
 * and show, and a struct dead_letters_result for retry and delete.
 */
#ifndef HOST_OPS_OP_DEAD_LETTERS_H
#define HOST_OPS_OP_DEAD_LETTERS_H

#include "consumer/operate/operate_dead_letters.h"
#include "ops/ops.h"

extern const struct op op_dead_letters[];

#endif
