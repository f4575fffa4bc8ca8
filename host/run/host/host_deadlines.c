#include "run/host/host_deadlines.h"

#include "driver/db/db_meter.h"
#include "engine/core/sources.h"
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

/* --- locked tables -------------------------------------------------------- */

static const struct topic *lockable_topic(const struct host *host,
                                          struct host_consumer *hosted)
{
    struct consumer *c = &hosted->declared.consumer;

    return hosted->topic->table == NULL && fire_can(sources_first(c)) &&
                   append_lock_is_possible(host->app->db)
               ? topics_find(&host->app->topics, c->source)
               : NULL;
}

static int64_t lock_timeouts(const struct host *host)
{
    const struct meter *meter = db_meter(host->app->db);

    return meter != NULL ? meter->lock_timeouts : 0;
}

static bool rests(const struct host_deadlines *d)
{
    return d->lock.state != APPEND_LOCK_ABSENT &&
           clock_monotonic() - d->checked_at < APPEND_LOCK_PAUSE_US;
}

/* The host may itself wait for the lock when a deadline becomes due, and then
 * wake together with the replies. So it checks after each of its lock timeouts,
 * while the lock can still be found, and then follows that lock to its end. */
static bool suspects_lock(const struct host *host, struct host_consumer *hosted)
{
    const struct host_deadlines *d = &hosted->deadlines;

    return (d->lock.state != APPEND_LOCK_ABSENT ||
            d->lock_timeouts != lock_timeouts(host)) &&
           lockable_topic(host, hosted) != NULL;
}

static enum status check_lock(struct host *host, struct host_consumer *hosted,
                              struct diag *diag)
{
    struct host_deadlines *d = &hosted->deadlines;
    struct consumer *c = &hosted->declared.consumer;
    const struct topic *topic = lockable_topic(host, hosted);
    struct event_filter filter;
    enum status status;

    d->unlocked = topic == NULL;
    if (topic == NULL || rests(d) ||
        !(fire_needs_end(c) || fire_expects_end(c) ||
          suspects_lock(host, hosted)))
        return STATUS_OK;
    filter = declaration_filter(hosted->declared.declaration);
    status = append_lock_check(&d->lock, host->app->db, host->env.names, topic,
                               &filter, diag);
    if (status != STATUS_OK)
        return status;
    d->checked_at = clock_monotonic();
    d->lock_timeouts = lock_timeouts(host);
    d->unlocked = d->lock.state == APPEND_LOCK_ABSENT;
    if (!d->unlocked)
        fire_end_asked(c);
    if (d->unlocked || (d->lock.lasts && fire_needs_end(c)))
        append_lock_log(&host->app->log,
                        &(struct log_about){.consumer = c->name.name},
                        d->unlocked ? NULL : d->lock.reason, &d->logged);
    return STATUS_OK;
}

enum status host_deadlines_check_locks(struct host *host,
                                       const struct host_topic *topic,
                                       struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++)
        if (host->consumers[i].topic == topic)
            status = check_lock(host, &host->consumers[i], diag);
    return status;
}

/* --- ends and marks ------------------------------------------------------- */

bool host_deadlines_need_end(struct host *host, const struct host_topic *topic)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];

        if (hosted->topic == topic && !rests(&hosted->deadlines) &&
            (fire_needs_end(&hosted->declared.consumer) ||
             suspects_lock(host, hosted)))
            return true;
    }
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
        if (host->consumers[i].topic == topic &&
            (topic->table != NULL || host->consumers[i].deadlines.unlocked))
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
        struct consumer *c = &host->consumers[i].declared.consumer;
        const struct host_deadlines *d = &host->consumers[i].deadlines;
        const int64_t waited = fire_mark_wait(c);

        if (waited >= 0 && waited < WRITERS_WAIT_US)
            return false;
        if (d->lock.state != APPEND_LOCK_ABSENT && fire_needs_end(c) &&
            !(d->lock.lasts && d->logged))
            return false;
    }
    return true;
}
