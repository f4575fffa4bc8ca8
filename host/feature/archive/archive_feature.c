/* The hooks of this feature; see app/feature.h. */
#include "app/feature.h"
#include "app/ops/ops.h"
#include "feature/archive/status_streams.h"

extern const struct op op_archive[];

const struct feature archive_feature = {
    .ops = (const struct op *const[]){op_archive, NULL},
    .status = &status_streams_part,
};
