/*
 * Job collisions -- the claimed jobs whose unique text a handler of the same
 * worker has emitted or cancelled. Without batching, a job that has not started
 * or that awaits a retry would be waiting, and the handler would keep, replace
 * or cancel it. Such jobs therefore appear as pending while the handler's
 * effects are written, and the transaction runs no further handler.
 */
#ifndef HOST_FEATURE_JOBS_JOB_COLLISIONS_H
#define HOST_FEATURE_JOBS_JOB_COLLISIONS_H

#include "feature/jobs/job_batch.h"

/** Initialize the first three members. Memory comes from the batch's arena. */
struct job_collisions {
    const struct job_batch *batch;
    struct task *tasks; /* all that the worker has claimed */
    size_t ntasks;
    struct task **unique; /* those with a unique text, ordered by it */
    size_t nunique;
    bool indexed;
    struct task **found; /* in the current transaction */
    size_t count;
};

/** Adds the collisions of the handler that has just run to `found`. */
void job_collisions_find(struct job_collisions *collisions);

/** Queues the found jobs as pending. They must be stored as running. */
enum status job_collisions_expose(const struct job_collisions *collisions,
                                  struct diag *diag) MUST_CHECK;
/** Claims the found jobs again that still exist, and leaves the deleted ones
 * in `found`. */
enum status job_collisions_reclaim(struct job_collisions *collisions,
                                   struct diag *diag) MUST_CHECK;

#endif
