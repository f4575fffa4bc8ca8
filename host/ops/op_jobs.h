/*
 * Operations on jobs. For jobs.counts, call->data is a struct job_counts.
 */
#ifndef HOST_OPS_OP_JOBS_H
#define HOST_OPS_OP_JOBS_H

#include "ops/ops.h"

extern const struct op op_jobs[];

#endif
