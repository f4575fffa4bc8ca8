/*
 * Job history -- a job's latest errors, as one JSON object per line. The column
 * can be large, so it is not read or written with the rest of the row.
 */
#ifndef HOST_FEATURE_JOBS_JOB_HISTORY_H
#define HOST_FEATURE_JOBS_JOB_HISTORY_H

#include "model/typed/job_store.h"

/** Sets the `errors` of each job. */
enum status job_history_load(const struct typed_env *env, struct jobs *jobs,
                             struct diag *diag) MUST_CHECK;

/** Queues the new error of each job that has `erred`. The transaction must have
 * written or locked the jobs. */
enum status job_history_record(const struct typed_env *env,
                               const struct jobs *jobs,
                               struct diag *diag) MUST_CHECK;

#endif
