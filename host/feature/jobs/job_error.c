#include "feature/jobs/job_error.h"

/* Maximum number of consecutive lock waits. They add up to about a minute. */
#define WAITS_MAX     18
#define WAIT_FIRST_US (CLOCK_SECOND / 20)
#define WAIT_MAX_US   (5 * CLOCK_SECOND)

void job_error_set(struct job *job, const char *error)
{
    job->error = error;
    job->has_failed = true;
    job->lock_waits = 0;
    /* An error of on_failed does not replace the facts about the handler. */
    if (job->gave_up != NULL)
        return;
    job->trace = NULL;
    job->lease_expired = false;
}

void job_error_expire_lease(struct job *job)
{
    job_error_set(job, "crash: the worker stopped responding during this "
                       "attempt, and its lease expired");
    job->lease_expired |= job->gave_up == NULL;
}

int64_t job_error_postpone(struct job *job, const char *cause, bool counts,
                           struct arena *arena)
{
    int waits = counts ? job->lock_waits : 0;
    int64_t delay;
    struct failure failure;

    if (waits < 0 || waits >= WAITS_MAX)
        return 0;
    delay = WAIT_FIRST_US << waits;
    failure_set(&failure, false, "conflict", "postponed, wait %d of %d: %s",
                waits + 1, WAITS_MAX, cause);
    job_error_set(job, arena_string(arena, text_of(failure.reason)));
    job->lock_waits = waits + 1;
    return delay < WAIT_MAX_US ? delay : WAIT_MAX_US;
}

void job_error_fail(struct job *job, const struct failure *failure,
                    int confirmed, struct arena *arena)
{
    const bool of_handler = job->gave_up == NULL;
    struct failure shown = *failure;

    if (of_handler && confirmed < job->confirmed_calls)
        confirmed = job->confirmed_calls;
    if (confirmed > 0)
        failure_add(&shown, "; requests that had succeeded: %d", confirmed);
    job_error_set(job, arena_string(arena, text_of(shown.reason)));
    if (!of_handler)
        return;
    job->confirmed_calls = confirmed;
    if (failure->trace[0] != '\0' && !failure->waits && failure->snooze_us == 0)
        job->trace = arena_string(arena, text_of(failure->trace));
}
