/*
 * Job types -- accepts a changed event type only if its waiting jobs can still
 * be read.
 */
#ifndef HOST_FEATURE_JOBS_JOB_TYPES_H
#define HOST_FEATURE_JOBS_JOB_TYPES_H

#include "app/deploy/plan/plan.h"

/** Compares the tables and reads every waiting job, changing nothing. CONFIG
 * names the first problem. */
enum status job_types_check(struct application *app, int64_t *checked,
                            struct diag *diag) MUST_CHECK;

/** Returns the refusal of typed_events_prepare, and only reads. */
enum status job_types_inspect(struct plan *plan, struct diag *diag) MUST_CHECK;

/** Stores the digests of the types, and registers the deferred listeners. */
enum status job_types_accept(struct application *app,
                             const struct script *script,
                             struct diag *diag) MUST_CHECK;

#endif
