#include "run/host/host_meter.h"

#include "app/activity.h"
#include "base/memory.h"
#include "driver/db/db_meter.h"
#include "driver/db/lock_watch.h"
#include "driver/net/http_client.h"
#include "engine/batch/blocked.h"
#include "engine/core/observe.h"
#include "model/http/caller.h"
#include "run/host/host_parts.h"

/* The interval between saves is this multiple of a save's duration, within the
 * two limits. */
#define SAVE_FACTOR     200
#define SAVE_SOONEST_US (5 * CLOCK_SECOND)
#define SAVE_LATEST_US  (ACTIVITY_KEEP_US / 2)
/* Less work than this is saved at the longest interval, and never when idle. */
#define NOTABLE_US (CLOCK_SECOND / 2)

struct entry {
    struct meter_account account; /* its items since the last refresh */
    struct activity unsaved;
    struct buffer holder; /* the latest that was found */
    bool blocked;         /* it had a conflict since its last message */
    bool holder_logged;
};

struct host_meter {
    struct meter meter;
    struct lock_watch *watch;
    struct arena arena;
    struct entry **entries;
    size_t count;
    int64_t active_at, saved_at, save_us;
};

static void attach(struct host *host, struct meter *meter)
{
    host->env.meter = meter;
    db_meter_set(host->app->db, meter);
    http_client_options(host->app->http)->meter = meter;
}

void host_meter_open(struct host *host)
{
    struct host_meter *m;

    if (host->meter != NULL)
        return;
    host->meter = m = mem_alloc(sizeof(*m));
    m->meter.phase = METER_HOST;
    m->saved_at = clock_monotonic();
    attach(host, &m->meter);
    m->watch = lock_watch_open(host->app->db);
}

void host_meter_free(struct host *host)
{
    struct host_meter *m = host->meter;

    if (m == NULL)
        return;
    lock_watch_close(m->watch);
    attach(host, NULL);
    for (size_t i = 0; i < m->count; i++)
        buffer_free(&m->entries[i]->holder);
    arena_free(&m->arena);
    mem_free(m);
}

struct meter_account *
host_meter_account(struct host *host, const char *consumer, const char *source)
{
    struct host_meter *m = host->meter;
    struct entry *e;

    if (m == NULL)
        return NULL;
    for (size_t i = 0; i < m->count; i++) {
        e = m->entries[i];
        if (strcmp(e->unsaved.consumer, consumer) == 0 &&
            strcmp(e->unsaved.source, source) == 0) {
            e->account.awaits_since = 0;
            return &e->account;
        }
    }
    m->entries = arena_grow(&m->arena, m->entries, m->count,
                            sizeof(struct entry *));
    m->entries[m->count++] = e = arena_alloc_zero(&m->arena, sizeof(*e));
    e->unsaved.consumer = arena_string(&m->arena, text_of(consumer));
    e->unsaved.source = arena_string(&m->arena, text_of(source));
    return &e->account;
}

void host_meter_begin(struct host *host, struct host_consumer *hosted)
{
    struct consumer *c = &hosted->declared.consumer;

    if (host->meter == NULL)
        return;
    if (c->counters.account == NULL)
        observe_attach(c, host_meter_account(host, c->name.name, c->source));
    meter_await_end(c->counters.account);
    meter_switch(host->env.meter, c->counters.account);
}

void host_meter_end(struct host *host, struct host_consumer *hosted, bool ok)
{
    const struct declared_consumer *d = &hosted->declared;
    struct meter_account *account = meter_switch(host->env.meter, NULL);

    if (account == NULL || !ok || !consumer_runs(&d->consumer))
        return;
    if (blocked_left(&d->consumer) > 0)
        meter_await(account, METER_LOCKS);
    else if ((d->caller != NULL && caller_is_suspended(d->caller)) ||
             (d->route != NULL && d->routing->is_busy(d->route)))
        meter_await(account, METER_SERVICES);
}

/* --- reporting ------------------------------------------------------------ */

static void add_metrics(struct metrics *metrics, const char *name,
                        const int64_t *items)
{
    for (int phase = 0; phase < METER_PHASES; phase++)
        if (items[phase] > 0)
            metrics_add(metrics, METRIC_CONSUMER_TIME, name, meter_word(phase),
                        items[phase]);
    if (items[METER_ROUND_TRIPS] > 0)
        metrics_add(metrics, METRIC_CONSUMER_ROUND_TRIPS, name, "",
                    items[METER_ROUND_TRIPS]);
    if (items[METER_CONFLICTS] > 0)
        metrics_add(metrics, METRIC_CONSUMER_CONFLICTS, name, "",
                    items[METER_CONFLICTS]);
}

/* Empties the account. Returns false if the consumer has only polled. */
static bool collect(struct entry *e, struct metrics *metrics)
{
    int64_t *items = e->account.items;
    const bool active = items[METER_MESSAGES] + items[METER_LUA] +
                            items[METER_SERVICES] + items[METER_LOCKS] >
                        0;

    add_metrics(metrics, e->unsaved.consumer, items);
    e->blocked |= items[METER_CONFLICTS] > 0;
    if (items[METER_MESSAGES] > 0)
        e->blocked = e->holder_logged = false;
    for (int item = 0; active && item < METER_ITEMS; item++)
        e->unsaved.items[item] += items[item];
    memset(items, 0, sizeof(e->account.items));
    return active;
}

static void take_holder(struct entry *e, struct text holder,
                        const struct log *log)
{
    e->holder_logged &= text_equal(holder, buffer_text(&e->holder));
    buffer_clear(&e->holder);
    buffer_append_text(&e->holder, holder);
    e->unsaved.holder = e->holder.data;
    if (!e->blocked || e->holder_logged)
        return;
    e->holder_logged = true;
    log_write(log, LOG_WARN,
              &(struct log_about){.consumer = e->unsaved.consumer},
              "the lock that it needs is held by %s", e->holder.data);
}

static void drop_unsaved(struct host_meter *m)
{
    for (size_t i = 0; i < m->count; i++) {
        struct entry *e = m->entries[i];

        e->unsaved = (struct activity){.consumer = e->unsaved.consumer,
                                       .source = e->unsaved.source};
        memset(&e->account.keys, 0, sizeof(e->account.keys));
    }
}

static bool save_is_due(const struct host_meter *m, int64_t now)
{
    const int64_t age = now - m->saved_at;
    int64_t us = 0;

    if (age < SAVE_SOONEST_US)
        return false;
    for (size_t i = 0; i < m->count; i++) {
        if (m->entries[i]->blocked && m->entries[i]->unsaved.holder != NULL)
            return true;
        us += activity_time(&m->entries[i]->unsaved);
    }
    if (age >= SAVE_LATEST_US)
        return us >= NOTABLE_US || m->active_at == now;
    return us >= NOTABLE_US && age >= SAVE_FACTOR * m->save_us;
}

/* Only a conflict proves that nothing was added, and allows another try. */
static void save(struct host_meter *m, struct application *app, int64_t now)
{
    struct activity *list = mem_alloc(m->count * sizeof(*list));
    struct diag diag;
    enum status status;

    for (size_t i = 0; i < m->count; i++) {
        list[i] = m->entries[i]->unsaved;
        list[i].busiest = busy_keys_top(&m->entries[i]->account.keys);
    }
    status = activity_add(app, list, m->count, &diag);
    mem_free(list);
    if (status != STATUS_OK)
        log_write(&app->log, LOG_DEBUG, NULL, "cannot store the activity: %s",
                  diag.message);
    if (status != STATUS_CONFLICT)
        drop_unsaved(m);
    m->saved_at = clock_monotonic();
    m->save_us = m->saved_at - now;
}

void host_meter_refresh(struct host *host, bool may_save)
{
    struct host_meter *m = host->meter;
    struct application *app = host->app;
    struct buffer holder = BUFFER_EMPTY;
    const struct meter_account *waiter;
    int64_t now;

    if (m == NULL)
        return;
    now = clock_monotonic();
    lock_watch_follow(m->watch, app->db);
    waiter = lock_watch_take(m->watch, &holder);
    for (size_t i = 0; i < m->count; i++) {
        if (collect(m->entries[i], app->telemetry.metrics))
            m->active_at = now;
        if (&m->entries[i]->account == waiter)
            take_holder(m->entries[i], buffer_text(&holder), &app->log);
    }
    buffer_free(&holder);
    if (now - m->active_at > ACTIVITY_KEEP_US)
        drop_unsaved(m);
    else if (may_save && save_is_due(m, now))
        save(m, app, now);
}
