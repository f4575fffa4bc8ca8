#include "run/host/host_deadlines.h"

#include "engine/rows/deadline.h"
#include "engine/step/fire_schedule.h"
#include "run/host/host_parts.h"

/* A run until idle outlasts ordinary writers. Behind a longer transaction, it
 * leaves the deadline to the next run, like the messages. */
#define WRITERS_WAIT_US CLOCK_SECOND

#define SUPERVISOR_WAIT_US (CLOCK_SECOND / 4)

enum status host_deadlines_clock(struct host *host, int64_t *now,
                                 struct diag *diag)
{
    if (!db_clock_known(host->app->db, now))
        return deadline_clock(host->app->db, host->env.clock, now, diag);
    *now = clock_shift(host->env.clock, *now);
    return STATUS_OK;
}

bool host_deadlines_need_end(struct host *host, const struct host_topic *topic)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].topic == topic &&
            fire_needs_end(&host->consumers[i].declared.consumer))
            return true;
    return false;
}

void host_deadlines_end_asked(struct host *host, const struct host_topic *topic)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].topic == topic)
            fire_end_asked(&host->consumers[i].declared.consumer);
}

void host_deadlines_end_read(struct host *host, const struct host_topic *topic,
                             int64_t at)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].topic == topic)
            fire_end_read(&host->consumers[i].declared.consumer, at);
}

bool host_deadlines_need_mark(const struct host *host,
                              const struct host_topic *topic)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].topic == topic &&
            fire_mark_wait(&host->consumers[i].declared.consumer) >=
                SUPERVISOR_WAIT_US)
            return true;
    return false;
}

bool host_deadlines_are_idle(const struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        int64_t waited = fire_mark_wait(&host->consumers[i].declared.consumer);

        if (waited >= 0 && waited < WRITERS_WAIT_US)
            return false;
    }
    return true;
}
