#include "feature/jobs/job_error.h"

#include <stdlib.h>

#define POSTPONED "conflict: postponed, wait "
#define CONFIRMED "; requests that had succeeded: "

/* Maximum number of consecutive lock waits. They add up to about a minute. */
#define WAITS_MAX     18
#define WAIT_FIRST_US (CLOCK_SECOND / 20)
#define WAIT_MAX_US   (5 * CLOCK_SECOND)

int job_error_waits(const struct job *job)
{
    long waits = 0;

    if (job->error != NULL &&
        strncmp(job->error, POSTPONED, strlen(POSTPONED)) == 0)
        waits = strtol(job->error + strlen(POSTPONED), NULL, 10);
    return waits > 0 && waits <= WAITS_MAX ? (int)waits : 0;
}

int64_t job_error_postpone(struct job *job, const char *cause, bool counts,
                           struct arena *arena)
{
    int waits = counts ? job_error_waits(job) : 0;
    int64_t delay = WAIT_FIRST_US << waits;
    struct failure failure;

    if (waits == WAITS_MAX)
        return 0;
    failure_set(&failure, false, "conflict", "postponed, wait %d of %d: %s",
                waits + 1, WAITS_MAX, cause);
    job->error = arena_string(arena, text_of(failure.reason));
    return delay < WAIT_MAX_US ? delay : WAIT_MAX_US;
}

int job_error_confirmed(const struct job *job)
{
    const char *note = job->error != NULL && job->gave_up == NULL
                           ? strstr(job->error, CONFIRMED)
                           : NULL;

    return note != NULL ? (int)strtol(note + strlen(CONFIRMED), NULL, 10) : 0;
}

void job_error_fail(struct job *job, const struct failure *failure,
                    int confirmed, struct arena *arena)
{
    struct buffer error = BUFFER_EMPTY;

    if (confirmed < job_error_confirmed(job))
        confirmed = job_error_confirmed(job);
    buffer_append_string(&error, failure->reason);
    if (confirmed > 0)
        buffer_printf(&error, CONFIRMED "%d", confirmed);
    job->error = arena_string(arena, buffer_text(&error));
    job->trace = arena_string(arena, text_of(failure->trace));
    buffer_free(&error);
}
