/*
 * The operation dead-letters.export. Its call->data is a struct
 * dead_letter_export.
 */
#ifndef HOST_APP_OPS_LETTERS_OP_DEAD_LETTER_EXPORT_H
#define HOST_APP_OPS_LETTERS_OP_DEAD_LETTER_EXPORT_H

#include "app/ops/ops.h"

struct dead_letter_export {
    struct text spec;
    const char *letter; /* the fields of the spec's table `letter` */
    struct op_notes notes;
};

extern const struct op op_dead_letter_export[];

#endif
