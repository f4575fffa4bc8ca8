/*
 * Status of jobs -- the counts per listener, and failed or blocked jobs as
 * problems.
 */
#ifndef HOST_FEATURE_JOBS_STATUS_JOBS_H
#define HOST_FEATURE_JOBS_STATUS_JOBS_H

#include "app/status/status.h"

/** Runs outside a transaction. `script` may be NULL. */
void status_jobs_add(struct application *app, const struct script *script,
                     struct status_report *report);

#endif
