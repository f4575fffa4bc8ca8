/*
 * Job error -- changes a job's error together with the members that describe
 * it. The text repeats the counters for the reader, and is never parsed.
 */
#ifndef HOST_FEATURE_JOBS_JOB_ERROR_H
#define HOST_FEATURE_JOBS_JOB_ERROR_H

#include "model/typed/job_store.h"

/** Replaces the error, which may be NULL, and ends the waits for a lock. */
void job_error_set(struct job *job, const char *error);

/** Records that the job's lease has expired. */
void job_error_expire_lease(struct job *job);

/** Counts a wait and returns its duration in microseconds, or 0 if the job has
 * waited so long that its attempt fails. Without `counts`, the wait is short
 * and the count starts again. */
int64_t job_error_postpone(struct job *job, const char *cause, bool counts,
                           struct arena *arena);

/** Records a failed attempt, in which `confirmed` requests had succeeded. */
void job_error_fail(struct job *job, const struct failure *failure,
                    int confirmed, struct arena *arena);

#endif
