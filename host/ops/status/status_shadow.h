/*
 * Status of side-by-side rebuilds.
 */
#ifndef HOST_OPS_STATUS_STATUS_SHADOW_H
#define HOST_OPS_STATUS_STATUS_SHADOW_H

#include "ops/status/status.h"

/** In the report's transaction: describes each rebuild, and removes the shadows
 * that are only kept for a rollback from the consumers. */
enum status status_shadow_read(struct application *app,
                               const struct status_request *request,
                               struct status_report *report,
                               struct diag *diag) MUST_CHECK;

#endif
