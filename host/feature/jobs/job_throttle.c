#include "feature/jobs/job_throttle.h"

/* Without Retry-After, the pause starts at one second and doubles at most this
 * many times. */
#define DOUBLINGS_MAX 6

void job_throttle_judge(struct job_throttle *throttle, struct task *task,
                        int64_t limit, int64_t now)
{
    int64_t delay = journal_retry_after(&task->journal, now);

    if (task->state != TASK_FAILED || task->permanent ||
        task->job.gave_up != NULL || journal_status(&task->journal) != 429)
        return;
    /* The requests that were sent together count as one round. */
    if (now >= throttle->until) {
        throttle->withheld += (limit - throttle->withheld) / 2;
        throttle->rounds += throttle->rounds <= DOUBLINGS_MAX;
    }
    if (delay == 0)
        delay = CLOCK_SECOND
                << (throttle->rounds > 0 ? throttle->rounds - 1 : 0);
    if (task->snooze_us == 0)
        task->snooze_us = delay;
    if (now + delay > throttle->until)
        throttle->until = now + delay;
    throttle->unsaved = true;
}

void job_throttle_succeed(struct job_throttle *throttle, int64_t completed)
{
    if (completed == 0)
        return;
    throttle->rounds = 0;
    throttle->withheld -= completed < throttle->withheld ? completed
                                                         : throttle->withheld;
}

enum status job_throttle_save(const struct job_throttle *throttle,
                              const struct typed_env *env, const char *listener,
                              struct diag *diag)
{
    int64_t stored = 0;
    enum status status;

    if (!throttle->unsaved)
        return STATUS_OK;
    status = job_store_lock(env, listener, &stored, diag);
    if (status != STATUS_OK || stored >= throttle->until)
        return status;
    return job_store_set_rate(env, listener, throttle->until, diag);
}

int64_t job_throttle_wait(const struct declaration *listener, int64_t rate_at,
                          int64_t now)
{
    return listener != NULL && listener->delivery.throttles &&
                   rate_at > now + listener->delivery.interval_us
               ? rate_at
               : 0;
}

enum status job_throttle_end(const struct typed_env *env,
                             const struct declaration *listener, int64_t now,
                             bool *ended, struct diag *diag)
{
    int64_t stored = 0;
    enum status status = STATUS_OK;

    if (listener != NULL && listener->delivery.throttles)
        status = job_store_lock(env, listener->name, &stored, diag);
    *ended = job_throttle_wait(listener, stored, now) != 0;
    return *ended ? job_store_set_rate(env, listener->name, 0, diag) : status;
}
