/*
 * Job error -- writes and parses the counters in a job's stored error, by which
 * any worker can continue a count. Released programs read the same words.
 */
#ifndef HOST_FEATURE_JOBS_JOB_ERROR_H
#define HOST_FEATURE_JOBS_JOB_ERROR_H

#include "model/typed/job_store.h"

/** Returns how many times in a row the job was postponed for a lock. */
int job_error_waits(const struct job *job);

/** Counts a wait and returns its duration in microseconds, or 0 if the job has
 * waited so long that its attempt fails. Without `counts`, the wait is short
 * and the count starts again. */
int64_t job_error_postpone(struct job *job, const char *cause, bool counts,
                           struct arena *arena);
/** Returns how many requests had succeeded in the job's earlier attempts. */
int job_error_confirmed(const struct job *job);

/** Stores a failure, with the higher of `confirmed` and that number. */
void job_error_fail(struct job *job, const struct failure *failure,
                    int confirmed, struct arena *arena);

#endif
