/*
 * Read this file from host_step, which is one round of a worker. The files
 * host_*.c each do one part of a round, and host_parts.h declares them.
 */
#include "run/host/host.h"

#include "app/call_connection.h"
#include "app/handler_reads.h"
#include "app/installation_name.h"
#include "base/memory.h"
#include "engine/batch/pending_commit.h"
#include "engine/recovery/recovery.h"
#include "engine/step/checkpoint_cache.h"
#include "model/effect/chain_watch.h"
#include "run/host/host_hold.h"
#include "run/host/host_parts.h"
#include "run/host/host_reads.h"
#include "run/host/host_switch.h"

/* The first wait after a conflict or a lost connection. It is independent of
 * the polling interval, because no notification announces the recovery. */
#define RECOVER_FIRST_US (CLOCK_SECOND / 200)

/* How long a stop without a stop_timeout waits for locks. */
#define CLOSE_TIMEOUT_US (5 * CLOCK_SECOND)

/* --- open and close ------------------------------------------------------- */

static void host_free(struct host *host)
{
    host_release_free(host);
    host_tasks_free(host);
    host_free_consumers(host);
    host_shadow_free(host);
    host_lease_free(host);
    cleanup_forget(&host->cleanup);
    compactor_free(&host->compactor);
    host_topics_free(host);
    host_wakeup_close(host);
    host_fill_forget(host);
    chain_watch_free(host->app->chains);
    host->app->chains = NULL;
    host_reads_close(host);
    host_meter_free(host);
    mem_free(host);
}

static enum status start_all(struct host *host, struct diag *diag)
{
    enum status status = host_prepare(host, diag);

    if (status == STATUS_OK)
        status = host_shadow_arrange(host, diag);
    if (status == STATUS_OK)
        status = host_open_consumers(host, diag);
    return status == STATUS_OK ? host_tasks_open(host, true, diag) : status;
}

enum status host_open(struct application *app,
                      const struct host_options *options,
                      struct host_standing *standing, struct host **host_out,
                      struct diag *diag)
{
    struct host *host = mem_alloc(sizeof(*host));

    enum status status = STATUS_OK;

    host->app = app;
    host->wakeup = -1;
    host->server_id = db_server_id(app->db);
    host->options = *options;
    host->cleanup.scopes = CLEANUP_SCRIPTS |
                           (host->options.supervised ? 0 : CLEANUP_SHARED);
    host->cleanup.host = host;
    app->chains = chain_watch_new();
    host_reads_open(host);
    host_tasks_init(host);
    host->env = declared_consumer_env(app);
    host->env.pending_commit = &host->pending_commit;
    host->env.pages = &host->pages;
    host->env.cached_bytes = &host->cached_bytes;
    host->env.slot = host->options.slot;
    if (app->script != NULL)
        script_watch(app->script, host->options.slot);
    host->env.instance = host->lease.coordinator.id;
    coordinator_init(&host->lease.coordinator, app->db,
                     &(struct coordinator_times){
                         .duration = app->settings->lease_duration_us,
                         .heartbeat = app->settings->lease_heartbeat_us,
                         .rebalance = app->settings->lease_rebalance_us,
                     },
                     app->settings->partitions, &app->ids,
                     standing->files.instance);
    host_release_open(host, standing);
    host->release.prepared = !options->joins;
    host->backoff = backoff_make(RECOVER_FIRST_US, CLOCK_SECOND);
    host->pace = pace_make(app->settings->poll_min_us,
                           app->settings->poll_max_us);
    host_topics_init(host);
    if (!host_stands_by(host))
        host->consumers = host_make_consumers(host, app->script,
                                              &host->nconsumers);
    for (size_t i = 0; host->options.replaces && i < host->nconsumers; i++) {
        consumer_keep_halt(&host->consumers[i].declared.consumer);
        recovery_suspect_parked(&host->consumers[i].declared.consumer);
    }
    for (size_t i = 0; host->options.joins && i < host->nconsumers; i++)
        consumer_join(&host->consumers[i].declared.consumer);
    host_shadow_open(host, NULL);
    if (!host_stands_by(host))
        status = start_all(host, diag);
    if (status == STATUS_OK)
        status = host_lease_open(host, diag);
    if (status == STATUS_OK)
        status = host_release_announce(host, diag);
    if (status != STATUS_OK) {
        standing->files = host->release.standing.files;
        host->release.standing.files = (struct candidate){.since = 0};
        host_free(host);
        return status;
    }
    *host_out = host;
    return STATUS_OK;
}

/* Saves the checkpoints and releases the leases. */
static enum status leave(struct host *host, struct diag *diag)
{
    enum status status = host_save(host, diag);
    enum status left;

    if (status == STATUS_OK)
        status = host_release_close(host, diag);
    left = host_lease_close(host, status == STATUS_OK ? diag : NULL);

    return status == STATUS_OK ? left : status;
}

/* Returns the time allowed for closing: half of stop_timeout. The other half is
 * for the current batch. */
static int64_t close_timeout(const struct host *host)
{
    int64_t limit = host->app->settings->stop_timeout_us;

    return limit > 0 ? limit / 2 : CLOSE_TIMEOUT_US;
}

/* Retries after a brief lock or a lost connection, because other hosts would
 * otherwise wait for the leases to expire. Gives up if the server is
 * unreachable. */
enum status host_close(struct host *host, struct diag *diag)
{
    int64_t until = clock_monotonic() + close_timeout(host);
    enum status status;

    host_tasks_close(host, close_timeout(host) / 2);
    status = leave(host, diag);
    while ((status == STATUS_CONFLICT || status == STATUS_LOST) &&
           clock_monotonic() < until) {
        host_pause(host, backoff_next(&host->backoff));
        status = status == STATUS_LOST ? host_reconnect(host, diag) : STATUS_OK;
        if (status == STATUS_OK)
            status = leave(host, diag);
    }
    host_free(host);
    return status;
}

/* --- one round ------------------------------------------------------------ */

/* Reads the changes made by operators and other hosts. `status` is the round's
 * status so far. Work that needs no database runs even after an error. */
static enum status refresh(struct host *host, enum status status,
                           struct diag *diag)
{
    log_report(&host->app->log, false);
    call_connection_rest(host->app, DB_IDLE_US);
    if (status == STATUS_OK)
        status = host_refresh_states(host, diag);
    host->refresh_owed = host_hurry_now(host);
    if (host->refresh_owed)
        return status;
    if (status == STATUS_OK)
        status = host_tasks_refresh(host, diag);
    host_meter_refresh(host, status == STATUS_OK);
    host_fill_forget(host);
    return status;
}

/* Whether a lock wait of one consumer would delay other work. The coordinator
 * counts all work that has leases, which job handlers and schedules lack. */
static bool has_several_tasks(const struct host *host)
{
    return host->lease.coordinator.count +
               script_event_types(host->app->script)->nlisteners +
               script_schedules(host->app->script)->count >
           1;
}

/* Steps each consumer. A conflict in one consumer does not prevent the other
 * consumers from running. Returns the round's first error, which may be the
 * given `status`. */
static enum status step_consumers(struct host *host, enum status status,
                                  bool *worked, struct diag *diag)
{
    host->pages.enabled = host->nconsumers > 1;
    host->env.others_wait = host->env.live && has_several_tasks(host);
    for (size_t i = 0; i < host->nconsumers && !host_round_ends(status); i++) {
        struct host_consumer *hosted = &host->consumers[i];
        enum status own;

        if (hosted->stalled || host_holds(hosted)) {
            hosted->advances = false;
            hosted->is_stuck = true;
            continue;
        }
        if (handler_reads_has(host->app->reads,
                              hosted->declared.declaration->name, NULL) &&
            host_reads_hold(host)) {
            *worked = true;
            continue;
        }
        /* A projection that follows it may allow more in the next round. */
        *worked |= host_reads_limit(host, hosted) <
                   hosted->topic->watch.mark.mark;

        host_meter_begin(host, hosted);
        own = host_step_consumer(host, hosted, worked);
        host_meter_end(host, hosted, own == STATUS_OK);
        own = host_handle_error(host, hosted, own,
                                status == STATUS_OK ? diag : NULL);
        if (status == STATUS_OK)
            status = own;
    }
    host->env.others_wait = false;
    if (!*worked)
        page_cache_clear(&host->pages);
    return status;
}

/* Returns the round's first error, as step_consumers does. */
static enum status step_tasks(struct host *host, enum status status,
                              bool *worked, struct diag *diag)
{
    struct diag ignored;

    if (*worked && host_reads_hold(host))
        return status;
    if (status == STATUS_OK)
        return host_tasks_step(host, worked, diag);
    if (!host_round_ends(status))
        (void)!host_tasks_step(host, worked, &ignored);
    return status;
}

static void count_progress(const struct host *host,
                           struct host_progress *progress)
{
    progress->sent = host->before.sent;
    progress->applied = host->before.applied;
    progress->failed = host->before.failed;
    progress->fired = host->before.fired;
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct consumer *c = &host->consumers[i].declared.consumer;

        progress->applied += c->counters.applied;
        progress->failed += c->counters.failed;
        progress->fired += c->counters.fired;
    }
}

/* Renews the leases, and reads the high-water marks and operators' changes. If
 * new messages have woken an idle worker, the round hurries: it postpones the
 * periodic polls to the next round (host_hurry.h). */
static enum status prepare_round(struct host *host, bool *worked,
                                 struct diag *diag)
{
    const bool refreshes = host_refresh_is_due(host);
    enum status status = host_prepare(host, diag);
    bool hurried;

    if (status == STATUS_OK && refreshes)
        status = host_end_stalls(host, diag);
    if (status == STATUS_OK)
        status = host_tasks_open(host, false, diag);
    host_hurry_begin(host);
    hurried = host->hurry.active;
    if (status == STATUS_OK && !hurried)
        status = host_lease_step(host, diag);
    if (status == STATUS_OK && host->worked)
        status = installation_name_refresh(host->app, diag);
    if (status == STATUS_OK && host->idle && host->resumes && !hurried)
        status = host_tasks_resume(host, diag);
    host->resumes = false;
    if (status == STATUS_OK)
        status = host_advance_marks(host, diag);
    host->refresh_owed |= refreshes;
    if (host->refresh_owed && !host_hurry_now(host))
        status = refresh(host, status, diag);
    if (status == STATUS_OK && !host_hurry_now(host))
        status = host_fill_topics(host, worked, diag);
    if (status == STATUS_OK && !hurried && host_hurry_now(host))
        status = host_advance_marks(host, diag);
    return status;
}

/* A host that stands by only sends its heartbeats. */
static enum status stand_by(struct host *host, struct host_progress *progress,
                            struct diag *diag)
{
    if (host_refresh_is_due(host))
        host_release_poll_soon(host);
    host->refresh_owed = host->worked = false;
    host->hurry = (struct host_hurry){.active = false};
    host->marked_at = clock_monotonic();
    progress->idle = true;
    return host_lease_step(host, diag);
}

/* Consumers that have caught up go first, in shared transactions. Each consumer
 * then gets one step, and the features' tasks, such as jobs, follow. */
enum status host_step(struct host *host, struct host_progress *progress,
                      struct diag *diag)
{
    bool worked = false;
    enum status status = host_release_step(host, diag);

    if (status == STATUS_OK && host_stands_by(host))
        return stand_by(host, progress, diag);
    if (status == STATUS_OK)
        status = prepare_round(host, &worked, diag);

    if (status == STATUS_OK)
        status = host_live_step(host, &worked, diag);
    status = step_consumers(host, status, &worked, diag);
    status = step_tasks(host, status, &worked, diag);
    if (status == STATUS_OK && !worked) /* a failed commit leaves work */
        status = pending_commit_wait(&host->pending_commit, &worked, diag);
    count_progress(host, progress);
    if (status == STATUS_OK)
        status = cleanup_step(&host->cleanup, host->app,
                              consumer_time(&host->env), worked, diag);
    if (status == STATUS_OK)
        status = host_compact(host, diag);
    worked |= host_fill_empties(host, !worked);
    /* A read model topic that was just switched on may still need its rows. */
    worked |= !host->fill.known;
    host->worked = status == STATUS_OK && worked;
    progress->idle = status == STATUS_OK && !worked && !host->marks_wait &&
                     !cleanup_has_more(&host->cleanup);
    host->idle = progress->idle;
    return status;
}

/* --- testing kit ---------------------------------------------------------- */

void host_lose_next_answer(struct host *host)
{
    host->lose_answer = true;
}

void host_forget_last_batch(struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        checkpoint_cache_forget_last_batch(
            &host->consumers[i].declared.consumer);
}
