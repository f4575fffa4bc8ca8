/*
 * Job throttle -- slows a listener down after a service has answered 429. All
 * hosts start no job until the delay has passed. The worker also halves the
 * number of jobs that may wait for responses, and raises it again with each
 * success.
 */
#ifndef HOST_FEATURE_JOBS_JOB_THROTTLE_H
#define HOST_FEATURE_JOBS_JOB_THROTTLE_H

#include "feature/jobs/job_batch.h"

/** The state of one lane. It starts as zero. */
struct job_throttle {
    int64_t withheld; /* subtracted from the limit on jobs that wait for
                         responses */
    int rounds;       /* pauses since the last success */
    int64_t until;    /* database time; the end of the pause */
    bool unsaved;     /* other workers do not know `until` yet */
};

/** Snoozes a task if it failed after status 429, and starts a pause. `limit` is
 * the listener's usual number of waiting jobs. */
void job_throttle_judge(struct job_throttle *throttle, struct task *task,
                        int64_t limit, int64_t now);

void job_throttle_succeed(struct job_throttle *throttle, int64_t completed);

/** Queues the pause for the other workers, in the open transaction. */
enum status job_throttle_save(const struct job_throttle *throttle,
                              const struct typed_env *env, const char *listener,
                              struct diag *diag) MUST_CHECK;

/** The time until which all hosts wait because of status 429, or 0. */
int64_t job_throttle_wait(const struct declaration *listener, int64_t rate_at,
                          int64_t now);

/** Queues the end of that wait, in the open transaction. `listener` may be
 * NULL. Sets *ended if there was a wait. */
enum status job_throttle_end(const struct typed_env *env,
                             const struct declaration *listener, int64_t now,
                             bool *ended, struct diag *diag) MUST_CHECK;

#endif
