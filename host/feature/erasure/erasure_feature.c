/* The hooks of this feature; see app/feature.h. */
#include "app/feature.h"
#include "feature/erasure/op_forget.h"

const struct feature erasure_feature = {
    .ops = (const struct op *const[]){op_forget, NULL},
};
