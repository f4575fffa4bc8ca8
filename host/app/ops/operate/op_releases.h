/*
 * Operations on releases -- list the deployments, and show the stored files of
 * one. They run no script, and a release holds no secret.
 */
#ifndef HOST_APP_OPS_OPERATE_OP_RELEASES_H
#define HOST_APP_OPS_OPERATE_OP_RELEASES_H

#include "app/ops/ops.h"

extern const struct op op_releases[];

#endif
