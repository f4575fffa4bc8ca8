/*
 * Job order -- decides which jobs must wait for their keys, because of
 * `ordered` or `key_concurrency`.
 */
#ifndef HOST_FEATURE_JOBS_JOB_ORDER_H
#define HOST_FEATURE_JOBS_JOB_ORDER_H

#include "base/map.h"
#include "model/typed/job_store.h"

/** Initialize the first two members. It serves one job_order_apply. */
struct job_order {
    const struct typed_env *env;
    const struct declaration *listener;
    /* With `ordered`: job id -> whether it waits. Otherwise: key -> the number
     * of its jobs that run or are about to. */
    struct map known;
    bool queued;
};

/** Queues the query for the first `limit` pending jobs, so that it shares the
 * round trip that takes them. Send the queue before job_order_apply. */
enum status job_order_queue(struct job_order *order, int64_t limit,
                            struct diag *diag) MUST_CHECK;

/** Sets each job in memory to JOB_HELD if it must wait for its key, or else to
 * JOB_PENDING. */
enum status job_order_apply(struct job_order *order, struct jobs *jobs,
                            struct diag *diag) MUST_CHECK;

void job_order_free(struct job_order *order);

#endif
