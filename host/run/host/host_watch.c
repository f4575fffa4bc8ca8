#include "run/host/host_watch.h"

#include "base/arena.h"
#include "base/hash.h"
#include "engine/batch/blocked.h"
#include "engine/rows/deadline.h"
#include "engine/step/fire_schedule.h"
#include "engine/step/retry_turn.h"
#include "run/host/host_parts.h"

/* Polling interval for pauses, resumes and rebuilds. */
#define REFRESH_US (CLOCK_SECOND / 2)

/* Microseconds until the consumer's next retry. An overdue retry is blocked by
 * something else, so it must not cause a busy loop. */
static int64_t retry_due(const struct consumer *c)
{
    int64_t left = c->retries.next_at - consumer_clock(c->env);

    return left > 0 ? left : REFRESH_US;
}

static int64_t compaction_left(struct host *host)
{
    int64_t now = consumer_time(&host->env);
    int64_t due = compactor_due(&host->compactor, host->app, now);

    return due > now ? due - now : 0;
}

int64_t host_next_due(struct host *host, int64_t us)
{
    const int64_t poll_in = host->release.poll_at - clock_monotonic();

    if (host->refresh_owed || poll_in <= 0)
        return 0;
    if (us > poll_in)
        us = poll_in;
    if (us > REFRESH_US)
        us = REFRESH_US;
    if (host_stands_by(host))
        return us < host_lease_left(host) ? us : host_lease_left(host);
    us = host_tasks_due(host, us);
    if (!host->options.supervised && compaction_left(host) < us)
        us = compaction_left(host);
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct host_consumer *hosted = &host->consumers[i];
        const struct consumer *c = &hosted->declared.consumer;

        if (hosted->held)
            continue;
        if (blocked_left(c) > 0) {
            us = blocked_left(c) < us ? blocked_left(c) : us;
            continue;
        }
        if (retry_turn_is_awaited(c) && retry_due(c) < us)
            us = retry_due(c);
        if (fire_left(c) < us)
            us = fire_left(c) > 0 ? fire_left(c) : 0;
    }
    return us < host_lease_left(host) ? us : host_lease_left(host);
}

bool host_refresh_is_due(struct host *host)
{
    int64_t now = clock_monotonic();

    if (now - host->refreshed_at < REFRESH_US)
        return false;
    host->refreshed_at = now;
    return true;
}

struct states_seen {
    struct host *host;
    bool *changed; /* per consumer: whether its row has changed */
    bool *found;
    uint64_t hash; /* hash of all consumers' ids and epochs */
};

/* Compares a stored row with each consumer's cached copy. */
static void state_seen(void *arg, const struct consumer_row *row)
{
    struct states_seen *seen = arg;

    seen->hash += hash_fnv1a64(text_of(row->id)) * (uint64_t)(row->epoch + 1);
    for (size_t i = 0; i < seen->host->nconsumers; i++) {
        const struct consumer_row *known = &seen->host->consumers[i]
                                                .declared.consumer.row;

        if (strcmp(known->id, row->id) != 0)
            continue;
        seen->found[i] = true;
        seen->changed[i] = known->state != row->state ||
                           known->halt_reason != row->halt_reason ||
                           known->epoch != row->epoch;
    }
}

struct firsts_seen {
    struct host *host;
    struct text *types;
    size_t *consumers; /* indexed like `types` */
    size_t count;
};

static void first_seen(void *arg, size_t type, int64_t due_at)
{
    const struct firsts_seen *seen = arg;

    fire_set_next(
        &seen->host->consumers[seen->consumers[type]].declared.consumer,
        due_at);
}

/* Finds the deadlines that operators have fired or retried. The host already
 * knows the deadlines that it has set itself. */
static enum status see_deadlines(struct host *host, struct arena *arena,
                                 struct diag *diag)
{
    struct application *app = host->app;
    struct firsts_seen seen = {
        .host = host,
        .types = arena_alloc(arena, host->nconsumers * sizeof(*seen.types) + 1),
        .consumers = arena_alloc(
            arena, host->nconsumers * sizeof(*seen.consumers) + 1),
    };
    enum status status = STATUS_OK;

    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct consumer *c = &host->consumers[i].declared.consumer;

        if (!host->consumers[i].started || !fire_can(c) || c->leases.count == 0)
            continue;
        seen.types[seen.count] = text_of(c->name.name);
        seen.consumers[seen.count++] = i;
    }
    if (seen.count == 0)
        return STATUS_OK;
    if (host->env.live)
        status = db_lock_wait(app->db, DB_WAIT_SHORT, diag);
    if (status == STATUS_OK)
        status = deadline_firsts(app->db, seen.types, seen.count, first_seen,
                                 &seen, diag);
    if (!host_awaits_repair(host, status, diag) &&
        !(host->env.live && status == STATUS_CONFLICT))
        return status;
    /* Each saga polls for itself, so that only the sagas stall or rest. */
    for (size_t i = 0; i < seen.count; i++)
        first_seen(&seen, i, INT64_MIN);
    return STATUS_OK;
}

enum status host_poll_deadlines(struct host *host, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    enum status status = db_begin(host->app->db, diag);

    if (status != STATUS_OK)
        return status;
    status = see_deadlines(host, &arena, diag);
    db_rollback(host->app->db);
    arena_free(&arena);
    return status;
}

void host_expect_deadline(struct host *host, const char *saga_type)
{
    int64_t now;

    now = db_clock_known(host->app->db, &now)
              ? clock_shift(host->env.clock, now)
              : INT64_MIN;
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct consumer *c = &host->consumers[i].declared.consumer;

        if (host->consumers[i].started && fire_can(c) &&
            strcmp(c->name.name, saga_type) == 0)
            fire_expect(c, now);
    }
}

/* Also reads the database's clock, which corrects for a jump of either
 * clock. */
enum status host_refresh_states(struct host *host, struct diag *diag)
{
    struct application *app = host->app;
    struct arena arena = ARENA_EMPTY;
    struct states_seen seen = {
        .host = host,
        .changed = arena_alloc_zero(&arena, host->nconsumers + 1),
        .found = arena_alloc_zero(&arena, host->nconsumers + 1),
    };
    int64_t now;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = application_clock(app, &now, diag);
    if (status == STATUS_OK) {
        status = registry_states(app->db, app->settings->application,
                                 state_seen, &seen, diag);
        if (status == STATUS_OK)
            status = see_deadlines(host, &arena, diag);
        db_rollback(app->db);
    }
    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];

        if (!hosted->started || (!seen.changed[i] && seen.found[i]))
            continue;
        hosted->reload = true;
    }
    host_shadow_notice(host, seen.hash);
    host_release_notice(host, seen.hash);
    arena_free(&arena);
    return status;
}

enum status host_compact(struct host *host, struct diag *diag)
{
    int64_t now = consumer_time(&host->env);

    if (host->options.supervised ||
        now < compactor_due(&host->compactor, host->app, now))
        return STATUS_OK;
    return compactor_step(&host->compactor, host->app, now, diag);
}

enum status host_compact_all(struct host *host,
                             const volatile sig_atomic_t *stop,
                             struct diag *diag)
{
    enum status status = STATUS_OK;

    if (host->options.supervised)
        return STATUS_OK;
    compactor_finish(&host->compactor, host->app);
    while (status == STATUS_OK && !*stop &&
           host->compactor.phase != COMPACTOR_RESTS)
        status = compactor_step(&host->compactor, host->app,
                                consumer_time(&host->env), diag);
    return status;
}
