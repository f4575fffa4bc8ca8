/* The hooks of this feature; see app/feature.h. */
#include "app/feature.h"
#include "feature/erasure/op_forget.h"
#include "feature/erasure/status_erasures.h"

const struct feature erasure_feature = {
    .ops = (const struct op *const[]){op_forget, NULL},
    .status = &status_erasures_part,
};
