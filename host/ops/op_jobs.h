/*
 * Operations on jobs. call->data is a struct op_job_list for list and show, a
 * struct job_counts for counts, a string for migration, and otherwise an
 * int64_t.
 */
#ifndef HOST_OPS_OP_JOBS_H
#define HOST_OPS_OP_JOBS_H

#include "job/job_view.h"
#include "ops/ops.h"

struct op_job_list {
    struct jobs jobs;
    bool more;
    const struct event_types *types; /* for job_view_status */
    struct typed_event *events;      /* NULL if payloads were not requested */
};

extern const struct op op_jobs[];

#endif
