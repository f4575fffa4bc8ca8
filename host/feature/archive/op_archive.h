/*
 * Archive operation -- `moontide archive`. It reads and writes files of this
 * machine, so it has no HTTP route.
 */
#ifndef HOST_FEATURE_ARCHIVE_OP_ARCHIVE_H
#define HOST_FEATURE_ARCHIVE_OP_ARCHIVE_H

#include "app/ops/ops.h"

extern const struct op op_archive[];

#endif
