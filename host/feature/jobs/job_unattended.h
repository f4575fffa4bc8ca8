/*
 * Job unattended -- reports a listener whose due jobs are not attempted.
 */
#ifndef HOST_FEATURE_JOBS_JOB_UNATTENDED_H
#define HOST_FEATURE_JOBS_JOB_UNATTENDED_H

#include "app/status/status_part.h"
#include "feature/jobs/job_view.h"

void job_unattended_check(const struct status_reading *reading,
                          const struct typed_env *env,
                          const struct job_counts *all,
                          const struct job_count *count);

#endif
