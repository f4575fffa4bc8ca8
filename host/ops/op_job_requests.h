/*
 * Operations on job requests. call->data is a struct op_job_requests_result.
 */
#ifndef HOST_OPS_OP_JOB_REQUESTS_H
#define HOST_OPS_OP_JOB_REQUESTS_H

#include "job/request_store.h"
#include "ops/ops.h"

struct op_job_requests_result {
    struct requests requests;
    bool more;
    int64_t changed;
};

extern const struct op op_job_requests[];

#endif
