/* The hooks of this feature; see app/feature.h. */
#include "app/feature.h"
#include "feature/archive/op_archive.h"
#include "feature/archive/status_streams.h"

const struct feature archive_feature = {
    .ops = (const struct op *const[]){op_archive, NULL},
    .status = &status_streams_part,
};
