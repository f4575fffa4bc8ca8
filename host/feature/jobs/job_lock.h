/*
 * Job lock -- postpones a job that needs a lock held by another transaction,
 * without counting an attempt. The number of waits is kept in the job's error,
 * so that any worker can continue the count.
 */
#ifndef HOST_FEATURE_JOBS_JOB_LOCK_H
#define HOST_FEATURE_JOBS_JOB_LOCK_H

#include "model/typed/job_store.h"

/** Returns how many times in a row the job was postponed. */
int job_lock_waits(const struct job *job);

/** Counts a wait and returns its duration in microseconds, or 0 if the job has
 * waited so long that its attempt fails. Without `counts`, the wait is short
 * and the count starts again. */
int64_t job_lock_postpone(struct job *job, const char *cause, bool counts,
                          struct arena *arena);

#endif
