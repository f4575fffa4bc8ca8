/*
 * Job failing -- the steps from a job's last failure to its record.
 *
 * Without an on_failed function, the job is failed at once. Otherwise it
 * becomes JOB_FAILING, and is claimed again like a job with a few attempts. The
 * function then runs in the transaction that sets JOB_FAILED. The claim counts
 * the try first, so a function that crashes its worker cannot prevent the
 * record.
 */
#ifndef HOST_FEATURE_JOBS_JOB_FAILING_H
#define HOST_FEATURE_JOBS_JOB_FAILING_H

#include "model/typed/job_store.h"

/** Maximum number of starts of on_failed if its worker keeps dying. */
#define JOB_HOOK_TRIES 3

/** Gives up on a job because of job->error. */
void job_failing_begin(struct job *job, const struct declaration *listener,
                       int64_t now);

/** Fails the job with the error that it gave up on. */
void job_failing_end(struct job *job, int64_t now);

/** Fails the job, and adds job->error as the failure of on_failed. */
void job_failing_abandon(struct job *job, int64_t now, struct arena *arena);

#endif
