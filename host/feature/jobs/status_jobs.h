/*
 * Status of jobs -- the counts per listener, and failed or blocked jobs as
 * problems.
 */
#ifndef HOST_FEATURE_JOBS_STATUS_JOBS_H
#define HOST_FEATURE_JOBS_STATUS_JOBS_H

#include "feature/jobs/job_view.h"
#include "feature/jobs/status_intake.h"

struct status_jobs {
    struct job_counts counts;
    bool counts_unread; /* because of a lock */
    struct status_intake intake;
};

extern const struct status_part status_jobs_part;

static inline const struct status_jobs *
status_jobs_of(const struct status_report *report)
{
    return status_part_of(report, &status_jobs_part);
}

#endif
