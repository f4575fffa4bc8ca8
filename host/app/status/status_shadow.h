/*
 * Status of side-by-side rebuilds.
 */
#ifndef HOST_APP_STATUS_STATUS_SHADOW_H
#define HOST_APP_STATUS_STATUS_SHADOW_H

#include "app/status/status_part.h"

/** Describes each side-by-side rebuild, in the report's transaction. Shadows
 * that are kept only for a rollback are removed from the report's consumers. */
enum status status_shadow_read(struct status_reading *reading,
                               struct diag *diag) MUST_CHECK;

#endif
