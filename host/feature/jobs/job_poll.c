#include "feature/jobs/job_poll.h"

#define RECENT_US (CLOCK_SECOND / 20)

enum status job_poll_queue(struct job_poll *poll, int64_t tag,
                           struct diag *diag)
{
    job_poll_forget(poll);
    arena_reset(&poll->arena);
    poll->env.arena = &poll->arena;
    return job_store_queue_heads(&poll->env, &poll->heads, tag, diag);
}

void job_poll_confirm(struct job_poll *poll)
{
    poll->until = clock_monotonic() + RECENT_US;
    poll->trips = db_round_trips(poll->env.db);
}

void job_poll_end_step(struct job_poll *poll)
{
    if (db_round_trips(poll->env.db) != poll->trips)
        job_poll_forget(poll);
}

void job_poll_forget(struct job_poll *poll)
{
    poll->until = 0;
}

bool job_poll_take(struct job_poll *poll, struct job_heads *heads,
                   struct arena *arena)
{
    const struct arena spare = *arena;

    if (clock_monotonic() >= poll->until)
        return false;
    *heads = poll->heads;
    *arena = poll->arena;
    poll->arena = spare;
    job_poll_forget(poll);
    return true;
}
