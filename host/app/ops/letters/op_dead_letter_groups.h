/*
 * The operation that counts failed messages by cause.
 */
#ifndef HOST_APP_OPS_LETTERS_OP_DEAD_LETTER_GROUPS_H
#define HOST_APP_OPS_LETTERS_OP_DEAD_LETTER_GROUPS_H

#include "app/ops/ops.h"

extern const struct op op_dead_letter_groups[];

#endif
