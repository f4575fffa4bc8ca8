/*
 * The operation dead-letters.export. Its call->data is a struct letter_export.
 */
#ifndef HOST_OPS_OP_LETTER_EXPORT_H
#define HOST_OPS_OP_LETTER_EXPORT_H

#include "ops/ops.h"

struct letter_export {
    struct text spec;
    struct op_notes notes;
};

extern const struct op op_letter_export[];

#endif
