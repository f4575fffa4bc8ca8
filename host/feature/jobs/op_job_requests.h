/*
 * Operations on the jobs that applications have requested in SQL.
 */
#ifndef HOST_FEATURE_JOBS_OP_JOB_REQUESTS_H
#define HOST_FEATURE_JOBS_OP_JOB_REQUESTS_H

#include "app/ops/ops.h"

extern const struct op op_job_requests[];

#endif
