#include "feature/jobs/host_jobs.h"

#include "app/typed_events.h"
#include "base/memory.h"
#include "driver/net/http_client.h"
#include "feature/jobs/job_calls.h"
#include "feature/jobs/job_lane.h"
#include "feature/jobs/job_upkeep.h"
#include "model/http/caller.h"
#include "run/host/host_parts.h"
#include "run/host/host_watch.h"

/* Polling interval for jobs while only consumers have work. */
#define BUSY_POLL_US  (CLOCK_SECOND / 20)
#define UPKEEP_US     (2 * CLOCK_SECOND)
#define STALL_US      CLOCK_SECOND
#define DRAIN_POLL_US (CLOCK_SECOND / 100)

struct deferred {
    const struct declaration *declaration;
    struct job_lane *lane;
    struct meter_account *account; /* NULL until it is measured */
    struct job cursor;
    /* if not OK, the listener is stalled until the next upkeep */
    struct diag error;
};

struct host_jobs {
    struct host *host;
    bool open;
    struct typed_env env;
    struct arena arena; /* memory for one step */
    struct job_heads heads;
    int64_t heads_trips; /* identifies the carried poll that was taken last */
    struct job_poll next_poll;
    const struct deferred *last; /* the listener that has worked last */
    struct deferred *listeners;  /* ordered by priority */
    size_t count;
    struct job_progress progress; /* of `resume`, until the step reports it */
    bool stores;                  /* see typed_uses_jobs */
    bool had_calls; /* the last poll found an unfinished call of a saga */
    int64_t poll_at, upkeep_at, due_at, stalled_until; /* monotonic */
};

static void add_listener(struct host_jobs *jobs, const struct declaration *d)
{
    struct host *host = jobs->host;
    struct application *app = host->app;
    size_t count;
    const struct declaration *consumers = script_declarations(app->script,
                                                              &count);
    const struct job_lane_options options = {
        .listener = {.declaration = d,
                     .handler = script_handler(app->script),
                     .db = app->db,
                     .effects = declared_consumer_effects(app),
                     .time_limit = app->settings->limit_time_us},
        .lease_us = app->settings->lease_duration_us,
        .batch = app->settings->batch,
        .expires = job_calls_expire(d, consumers, count),
        .in_kit = app->stand_in != NULL,
        .log = &app->log,
        .tracer = app->telemetry.tracer,
        .slot = host->options.slot,
    };
    struct deferred *listeners = jobs->listeners;
    size_t at = jobs->count++;

    for (; at > 0 && listeners[at - 1].declaration->delivery.priority >
                         d->delivery.priority;
         at--)
        listeners[at] = listeners[at - 1];
    listeners[at] = (struct deferred){.declaration = d,
                                      .lane = job_lane_new(&options)};
}

static enum status open_listeners(void *self, struct diag *diag)
{
    struct host_jobs *jobs = self;
    struct host *host = jobs->host;
    struct application *app = host->app;
    const struct event_types *types = script_event_types(app->script);
    char **allow = app->settings->http_allow;
    const bool calls = allow != NULL && *allow != NULL;

    if (jobs->open)
        return STATUS_OK;
    if (calls && host_wakeup_open(host, diag) != STATUS_OK)
        return STATUS_FAILED;
    http_client_set_wake(app->http, host_wakeup_send, host);
    jobs->open = true;
    jobs->env = typed_events_env(app, app->script, &jobs->arena);
    jobs->next_poll.env = jobs->env;
    jobs->due_at = JOB_NEVER;
    jobs->listeners = mem_alloc(types->nlisteners * sizeof(*jobs->listeners) +
                                1);
    for (size_t i = 0; i < types->nlisteners; i++)
        if (types->listeners[i].delivery.mode == DELIVERY_DEFERRED)
            add_listener(jobs, &types->listeners[i]);
    jobs->stores = typed_uses_jobs(types);
    return STATUS_OK;
}

/* Finishes the work whose HTTP responses have arrived. Returns whether any work
 * still waits for a response. */
static bool drain(struct host_jobs *jobs)
{
    struct host *host = jobs->host;
    struct job_progress progress = {.worked = false};
    struct diag ignored;
    bool waits = false, unused;

    for (size_t i = 0; i < jobs->count; i++) {
        struct job_lane *lane = jobs->listeners[i].lane;

        waits |= job_lane_has_jobs(lane) &&
                 job_lane_step(lane, NULL, NULL, &progress, &ignored) ==
                     STATUS_OK &&
                 job_lane_has_jobs(lane);
    }
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *w = &host->consumers[i];
        struct caller *caller = w->declared.caller;

        waits |= caller != NULL && caller_is_suspended(caller) &&
                 caller_step(caller, &w->declared.consumer,
                             &w->topic->watch.mark, &unused,
                             &ignored) == STATUS_OK &&
                 caller_is_suspended(caller);
    }
    host->before.applied += progress.completed;
    return waits;
}

static void close_listeners(void *self, int64_t timeout_us)
{
    struct host_jobs *jobs = self;
    struct host *host = jobs->host;
    int64_t until = clock_monotonic() + timeout_us;
    struct diag ignored;

    if (!jobs->open)
        return;
    while (drain(jobs) && clock_monotonic() < until)
        host_pause(host, DRAIN_POLL_US);
    for (size_t i = 0; i < jobs->count; i++) {
        /* If the release fails, the jobs' leases expire. */
        (void)!job_lane_release(jobs->listeners[i].lane, &ignored);
        job_lane_free(jobs->listeners[i].lane);
    }
    http_client_set_wake(host->app->http, NULL, NULL);
    arena_free(&jobs->next_poll.arena);
    arena_free(&jobs->arena);
    mem_free(jobs->listeners);
    *jobs = (struct host_jobs){.host = host};
}

static enum status upkeep(struct host_jobs *jobs, struct diag *diag)
{
    struct host *host = jobs->host;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < jobs->count; i++) {
        struct deferred *d = &jobs->listeners[i];

        d->error.status = STATUS_OK;
        status = job_upkeep_listener(&jobs->env, d->declaration, &jobs->heads,
                                     &d->cursor, diag);
    }
    if (backoff_helps(status))
        return status;
    if (status != STATUS_OK)
        log_write(&host->app->log, LOG_ERROR, NULL,
                  "the upkeep of jobs failed: %s", diag->message);
    jobs->upkeep_at = clock_monotonic() + UPKEEP_US;
    return job_store_heads(&jobs->env, &jobs->heads, diag);
}

static enum status step_metered(struct host_jobs *jobs, struct deferred *d,
                                const struct job_head *head,
                                struct job_progress *own, struct diag *diag)
{
    struct host *host = jobs->host;
    /* Only the step's last transaction can read the next poll. */
    struct job_poll *poll = d == jobs->last ? &jobs->next_poll : NULL;
    enum status status;

    if (d->account == NULL)
        d->account = host_meter_account(host, d->declaration->name, "");
    if (d->account == NULL)
        return job_lane_step(d->lane, head, poll, own, diag);
    meter_await_end(d->account);
    meter_switch(host->env.meter, d->account);
    status = job_lane_step(d->lane, head, poll, own, diag);
    meter_switch(host->env.meter, NULL);
    d->account->items[METER_MESSAGES] += own->completed;
    if (status == STATUS_OK && job_lane_has_jobs(d->lane))
        meter_await(d->account, METER_SERVICES);
    return status;
}

/* After the switch, the former release starts no job at all. */
static bool is_held(const struct host *host, const struct deferred *d)
{
    return host->hold.switch_by != 0 ||
           (host->hold.calls && job_lane_has_called(d->lane));
}

/* Steps one listener. It claims no job if its priority is less urgent than
 * *urgent, the priority of a listener that is working off its queue. */
static enum status step_listener(struct host_jobs *jobs, struct deferred *d,
                                 struct job_head head, bool polled, int *urgent,
                                 struct job_progress *total, struct diag *diag)
{
    struct job_progress own = {.worked = false};
    int priority = d->declaration->delivery.priority;
    enum status status;

    head.paused |= priority > *urgent || is_held(jobs->host, d);
    status = step_metered(jobs, d, polled ? &head : NULL, &own, diag);
    metrics_add(jobs->host->app->telemetry.metrics, METRIC_EVENTS_HANDLED,
                d->declaration->name, "", own.completed);
    if (own.completed > 0 && d->declaration->delivery.saga != NULL)
        host_expect_deadline(jobs->host, d->declaration->delivery.saga);
    if (own.worked && !head.paused)
        *urgent = priority;
    if (own.worked)
        jobs->last = d;
    total->completed += own.completed;
    total->failed += own.failed;
    total->worked |= own.worked;
    return status;
}

/* Unless the heads are newly `polled`, only claimed jobs run. A listener that
 * throttles needs its head for those too. */
static enum status step_listeners(struct host_jobs *jobs, int64_t now,
                                  bool polled, struct job_progress *progress,
                                  struct diag *diag)
{
    struct host *host = jobs->host;
    int64_t began = clock_monotonic();
    int urgent = APPEND_PRIORITY_MAX;
    enum status result = STATUS_OK;

    for (size_t i = 0;
         i < jobs->count && (result == STATUS_OK || result == STATUS_CONFLICT);
         i++) {
        struct deferred *d = &jobs->listeners[i];
        const struct job_head *head = job_upkeep_head(&jobs->heads,
                                                      d->declaration->name);
        enum status status;
        struct diag own;
        int64_t due;

        if (head == NULL || d->error.status != STATUS_OK ||
            (!polled && d->declaration->delivery.throttles))
            continue;
        status = step_listener(jobs, d, *head, polled, &urgent, progress, &own);
        due = job_lane_due(d->lane, head, now);
        if (due != JOB_NEVER && began + (due - now) < jobs->due_at)
            jobs->due_at = began + (due - now);
        if (backoff_helps(status)) {
            result = diag_set(diag, status, "%s", own.message);
        } else if (status != STATUS_OK) {
            diag_set(&d->error, status, "listener '%s' is stalled: %s",
                     d->declaration->name, own.message);
            log_write(&host->app->log, LOG_ERROR, NULL, "%s", d->error.message);
            (void)!job_lane_release(d->lane, &own);
        }
    }
    return result;
}

static enum status step_heads(struct host_jobs *jobs, bool polled,
                              struct job_progress *progress, struct diag *diag)
{
    int64_t now = 0;
    enum status status = job_store_now(&jobs->env, &now, diag);

    if (status == STATUS_OK && polled && clock_monotonic() >= jobs->upkeep_at)
        status = upkeep(jobs, diag);
    if (status == STATUS_OK)
        status = step_listeners(jobs, now, polled, progress, diag);
    if (job_poll_end_step(&jobs->next_poll))
        jobs->host->carried = (struct host_carried){
            jobs->next_poll.trips, jobs->next_poll.mark_rests,
            jobs->next_poll.request.arrival == 0};
    return status;
}

static bool has_jobs(const void *self)
{
    const struct host_jobs *jobs = self;

    for (size_t i = 0; i < jobs->count; i++)
        if (job_lane_has_jobs(jobs->listeners[i].lane))
            return true;
    return false;
}

/* A carried poll lets the worker wait for responses, unless a notification has
 * been read since. Only a new poll may find that all work is done. */
static enum status poll_and_step(struct host_jobs *jobs,
                                 struct job_progress *progress,
                                 struct diag *diag)
{
    const bool current = host_carried_is_current(jobs->host) && has_jobs(jobs);
    enum status status;

    jobs->due_at = JOB_NEVER;
    if (job_poll_take(&jobs->next_poll, &jobs->heads, &jobs->arena) ||
        (current && jobs->heads_trips == jobs->host->carried.trips)) {
        jobs->heads_trips = jobs->host->carried.trips;
        status = step_heads(jobs, true, progress, diag);
        if (status != STATUS_OK || progress->worked || current)
            return status;
    }
    jobs->host->carried.trips = 0;
    arena_reset(&jobs->arena);
    status = job_store_heads(&jobs->env, &jobs->heads, diag);
    return status == STATUS_OK ? step_heads(jobs, true, progress, diag)
                               : status;
}

/* Another worker may have finished a call, and set the deadline that wakes one
 * of this worker's sagas. */
static enum status watch_calls(struct host_jobs *jobs, bool worked,
                               struct diag *diag)
{
    const bool had_calls = jobs->had_calls;

    jobs->had_calls = false;
    for (size_t i = 0; i < jobs->count; i++) {
        const struct declaration *d = jobs->listeners[i].declaration;
        const struct job_head *head = job_upkeep_head(&jobs->heads, d->name);

        jobs->had_calls |= d->delivery.saga != NULL && head != NULL &&
                           (head->due_at[JOB_RUNNING] != JOB_NEVER ||
                            (head->due_at[JOB_PENDING] != JOB_NEVER &&
                             !head->paused));
    }
    jobs->had_calls |= had_calls && worked;
    return had_calls && !worked ? host_poll_deadlines(jobs->host, diag)
                                : STATUS_OK;
}

/* Completes jobs before the round's polls, which their commit then carries. */
static enum status resume(void *self, struct diag *diag)
{
    struct host_jobs *jobs = self;

    if (!has_jobs(jobs) || clock_monotonic() < jobs->stalled_until)
        return STATUS_OK;
    jobs->poll_at = 0;
    return step_heads(jobs, false, &jobs->progress, diag);
}

static enum status step(void *self, enum status status, bool *worked,
                        struct diag *diag)
{
    struct host_jobs *jobs = self;
    struct host *host = jobs->host;
    struct job_progress progress = jobs->progress;

    jobs->next_poll.mark = *worked || host->options.supervised
                               ? NULL
                               : &host->topics[0]->watch.mark;
    jobs->next_poll.has_requests = host_intake_takes_requests(host);
    if (*worked) /* a consumer may have emitted more urgent jobs */
        job_poll_forget(&jobs->next_poll);
    if (!jobs->stores || clock_monotonic() < jobs->stalled_until ||
        (*worked && clock_monotonic() < jobs->poll_at))
        return STATUS_OK;
    jobs->progress = (struct job_progress){.worked = false};
    status = poll_and_step(jobs, &progress, diag);
    if (status == STATUS_OK)
        status = watch_calls(jobs, progress.worked, diag);
    jobs->poll_at = progress.worked ? 0 : clock_monotonic() + BUSY_POLL_US;
    host->before.applied += progress.completed;
    host->before.failed += progress.failed;
    *worked |= progress.worked;
    if (!host_awaits_repair(host, status, diag))
        return status;
    jobs->stalled_until = clock_monotonic() + STALL_US;
    log_write(&host->app->log, LOG_ERROR, NULL, "jobs are stalled: %s",
              diag->message);
    return STATUS_OK;
}

static void notify(void *self, enum host_notice notice)
{
    struct host_jobs *jobs = self;

    job_poll_forget(&jobs->next_poll);
    jobs->host->carried.trips = 0;
    if (notice == HOST_WAKES)
        jobs->upkeep_at = 0;
    for (size_t i = 0; notice == HOST_OUTAGE_ENDED && i < jobs->count; i++)
        job_lane_note_outage(jobs->listeners[i].lane);
}

static int64_t next_due(const void *self, int64_t us)
{
    const struct host_jobs *jobs = self;
    const struct host *host = jobs->host;
    int64_t left = jobs->open ? jobs->due_at - clock_monotonic() : us;

    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct caller *caller = host->consumers[i].declared.caller;

        if (caller != NULL && caller_delay(caller) > 0 &&
            caller_delay(caller) < us)
            us = caller_delay(caller);
    }
    if (left < 0)
        return 0;
    return left < us ? left : us;
}

/* The name of a working listener that has jobs in this status, or NULL. */
static const char *listener_with(const struct host_jobs *jobs,
                                 enum job_status status)
{
    for (size_t i = 0; i < jobs->count; i++) {
        const struct deferred *d = &jobs->listeners[i];
        const struct job_head *head = job_upkeep_head(&jobs->heads,
                                                      d->declaration->name);

        if (head != NULL && head->due_at[status] != JOB_NEVER &&
            (!head->paused || status == JOB_RUNNING || status == JOB_FAILING) &&
            d->error.status == STATUS_OK)
            return d->declaration->name;
    }
    return NULL;
}

/* No job is ready or running on any host, and no listener is suspended. */
static bool is_idle(const void *self)
{
    const struct host_jobs *jobs = self;
    const struct host *host = jobs->host;

    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct caller *caller = host->consumers[i].declared.caller;

        if (caller != NULL && !host->consumers[i].stalled &&
            (caller_is_suspended(caller) || caller_delay(caller) > 0))
            return false;
    }
    for (size_t i = 0; i < jobs->count; i++)
        if (jobs->listeners[i].error.status == STATUS_OK &&
            job_lane_awaits_lock(jobs->listeners[i].lane))
            return false;
    return listener_with(jobs, JOB_PENDING) == NULL &&
           listener_with(jobs, JOB_FAILING) == NULL &&
           listener_with(jobs, JOB_RUNNING) == NULL;
}

static enum status stalled(const void *self, struct diag *diag)
{
    const struct host_jobs *jobs = self;

    for (size_t i = 0; i < jobs->count; i++) {
        const struct diag *error = &jobs->listeners[i].error;

        if (error->status != STATUS_OK)
            return diag_set(diag, error->status, "%s", error->message);
    }
    return STATUS_OK;
}

static enum status report(const void *self, struct diag *diag)
{
    const char *name = listener_with(self, JOB_DELAYED);

    if (name == NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_BUSY,
                    "jobs of listener '%s' are waiting for a retry; see "
                    "`moontide jobs`, and run again later",
                    name);
}

const struct host_task host_jobs_task = {
    .size = sizeof(struct host_jobs),
    .stage = HOST_WORKS,
    .open = open_listeners,
    .step = step,
    .due = next_due,
    .is_idle = is_idle,
    .report = report,
    .close = close_listeners,
    .notify = notify,
    .stalled = stalled,
    .resume = resume,
    .has_calls = has_jobs,
};
