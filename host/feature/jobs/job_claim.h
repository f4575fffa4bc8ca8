/*
 * Job claim -- the short transactions that decide which jobs of a listener
 * run: claims, and the return of retries and expired leases to the queue.
 */
#ifndef HOST_FEATURE_JOBS_JOB_CLAIM_H
#define HOST_FEATURE_JOBS_JOB_CLAIM_H

#include "model/typed/job_store.h"

struct job_claim {
    const struct declaration *listener;
    int64_t lease_us;
    int64_t limit;
    bool chains;
    bool expires; /* see job_calls_expire */
    /* Results of the claim, allocated in env->arena. */
    struct jobs changed; /* the jobs with status running are the claimed ones */
    int64_t rate_at; /* earliest time at which the rate limit allows the next
                        start */
};

/** Claims the oldest pending jobs that the listener's rules allow. With
 * `chains`, it may end with db_chain, and the caller must then end the open
 * transaction before it resets env->arena. */
enum status job_claim(const struct typed_env *env, struct job_claim *claim,
                      struct diag *diag) MUST_CHECK;

/** Claims jobs that wait for the listener's on_failed function. */
enum status job_claim_failing(const struct typed_env *env,
                              struct job_claim *claim,
                              struct diag *diag) MUST_CHECK;

/** Requeues a batch of the scheduled, delayed or running jobs that are due by
 * `until`. */
enum status job_claim_requeue(const struct typed_env *env,
                              const struct declaration *listener,
                              enum job_status from, int64_t until,
                              struct jobs *changed,
                              struct diag *diag) MUST_CHECK;

/** Queues the changed jobs with their details. A job that stopped running
 * makes room for a held job if the listener's rules allow it. */
enum status job_claim_write(const struct typed_env *env,
                            const struct declaration *listener,
                            enum job_write how, const struct jobs *jobs,
                            struct diag *diag) MUST_CHECK;

#endif
