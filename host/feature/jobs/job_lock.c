#include "feature/jobs/job_lock.h"

#include <stdlib.h>

#define PREFIX "conflict: postponed, wait "

/* Maximum number of consecutive lock waits. They add up to about a minute. */
#define WAITS_MAX     18
#define WAIT_FIRST_US (CLOCK_SECOND / 20)
#define WAIT_MAX_US   (5 * CLOCK_SECOND)

int job_lock_waits(const struct job *job)
{
    long waits = 0;

    if (job->error != NULL && strncmp(job->error, PREFIX, strlen(PREFIX)) == 0)
        waits = strtol(job->error + strlen(PREFIX), NULL, 10);
    return waits > 0 && waits <= WAITS_MAX ? (int)waits : 0;
}

int64_t job_lock_postpone(struct job *job, const char *cause, bool counts,
                          struct arena *arena)
{
    int waits = counts ? job_lock_waits(job) : 0;
    int64_t delay = WAIT_FIRST_US << waits;
    struct failure failure;

    if (waits == WAITS_MAX)
        return 0;
    failure_set(&failure, false, "conflict", "postponed, wait %d of %d: %s",
                waits + 1, WAITS_MAX, cause);
    job->error = arena_string(arena, text_of(failure.reason));
    return delay < WAIT_MAX_US ? delay : WAIT_MAX_US;
}
