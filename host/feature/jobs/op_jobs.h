/*
 * Operations on jobs. For jobs.counts, call->data is a struct job_counts.
 */
#ifndef HOST_FEATURE_JOBS_OP_JOBS_H
#define HOST_FEATURE_JOBS_OP_JOBS_H

#include "app/ops/ops.h"

extern const struct op op_jobs[];

#endif
