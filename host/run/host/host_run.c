#include "engine/step/fire_schedule.h"
#include "engine/step/retry_turn.h"
#include "run/host/host_deadlines.h"
#include "run/host/host_indexes.h"
#include "run/host/host_parts.h"
#include "store/schema/schema_guard.h"
#include "store/topic/notify.h"

/* A run until idle gives up after this many consecutive conflicts or lost
 * connections. */
#define RUN_TRIES 20

/* Maximum wait between checks of the stop flag. */
#define STOP_POLL_US (CLOCK_SECOND / 4)

/* How often a run until idle polls the progress of other instances. */
#define OTHERS_PAUSE_US (CLOCK_SECOND / 50)

/* Conflicts are logged as errors only after they have lasted this long. */
#define CONFLICTS_QUIET_US (2 * CLOCK_SECOND)

/* --- recovering from errors ----------------------------------------------- */

/* Waits in short intervals, because a signal that arrives just before a wait
 * does not end it. */
static bool wait_idle(struct host *host, int64_t us,
                      const volatile sig_atomic_t *stop)
{
    int64_t now = clock_monotonic();
    int64_t until = now + host_next_due(host, us);

    /* A slow database can make every poll overdue. A worker must still read
     * its supervisor's requests. */
    if (now >= until)
        return host_wait(host, 0);
    while (!*stop && now < until) {
        int64_t left = until - now;

        if (host_wait(host, left < STOP_POLL_US ? left : STOP_POLL_US))
            return true;
        now = clock_monotonic();
    }
    return false;
}

/* Whether the status should be logged as an error. Occasional conflicts between
 * hosts are normal. Lasting conflicts mean that another program holds a
 * lock. */
static bool is_error(struct host *host, enum status status)
{
    int64_t now = clock_monotonic();

    if (status != STATUS_CONFLICT) {
        host->conflicted_at = 0;
        return true;
    }
    if (host->conflicted_at == 0)
        host->conflicted_at = now;
    return now - host->conflicted_at >= CONFLICTS_QUIET_US;
}

static void end_error(struct host *host)
{
    backoff_reset(&host->backoff);
    host->conflicted_at = 0;
    host_log_error(host, NULL);
}

/* Reports the error once, backs off, and reconnects if necessary. */
static enum status recover(struct host *host, enum status status,
                           struct diag *diag)
{
    struct application *app = host->app;

    if (schema_guard_refused(diag)) /* found by a reconnection */
        return diag->status = STATUS_REFUSED;
    if (!is_error(host, status)) {
        log_write(&app->log, LOG_DEBUG, NULL, "%s; running it again",
                  diag->message);
    } else {
        host_log_error(host, diag);
    }
    host_pause(host, backoff_next(&host->backoff));
    /* On MySQL, only a new session sees a grant on a whole database. */
    if (host_round_ends(status))
        return host_reconnect(host, diag);
    return STATUS_OK;
}

/* --- running until idle --------------------------------------------------- */

void host_retry_stalled(struct host *host)
{
    host->refreshed_at = 0;
    host_tasks_notify(host, HOST_WAKES);
    for (size_t i = 0; i < host->nconsumers; i++) {
        host->consumers[i].stalled_until = 0;
        retry_turn_now(&host->consumers[i].declared.consumer);
        fire_poll_now(&host->consumers[i].declared.consumer);
    }
}

static void log_waiting(struct host *host)
{
    if (!host->lease.waits_logged)
        log_write(&host->app->log, LOG_INFO, NULL,
                  "waiting for partitions that other hosts own");
    host->lease.waits_logged = true;
}

static bool expects_work(const struct host *host)
{
    return host_marks_are_left(host) || !host_deadlines_are_idle(host) ||
           !host_release_is_idle(host);
}

/* The run also waits for the partitions of other instances, including dead ones
 * whose leases have not expired. */
static enum status wait_for_others(struct host *host, bool *done,
                                   struct diag *diag)
{
    enum status status = host_lease_others_done(host, done, diag);

    if (status != STATUS_OK || (*done && !expects_work(host)))
        return status;
    if (!*done)
        log_waiting(host);
    *done = false;
    host_pause(host, OTHERS_PAUSE_US);
    return STATUS_OK;
}

/* Does the final work of a run until idle, once this instance has nothing left
 * to apply. */
static enum status wind_up(struct host *host, const volatile sig_atomic_t *stop,
                           bool *done, struct diag *diag)
{
    enum status status = host_save(host, diag);

    if (status == STATUS_OK)
        status = wait_for_others(host, done, diag);
    if (status != STATUS_OK || !*done)
        return status;
    /* Retention can now delete the messages that this run has read. */
    cleanup_finish(&host->cleanup);
    do {
        status = cleanup_step(&host->cleanup, host->app,
                              consumer_time(&host->env), false, diag);
    } while (status == STATUS_OK && cleanup_has_more(&host->cleanup) && !*stop);
    return status == STATUS_OK ? host_compact_all(host, stop, diag) : status;
}

enum status host_run_until_idle(struct host *host,
                                const volatile sig_atomic_t *stop,
                                host_progress_fn fn, void *arg,
                                struct diag *diag)
{
    struct host_progress progress = {.idle = false};
    enum status status = STATUS_OK;
    bool done = false;
    int tries = 0;

    host_tables_ask(host);
    while (!done && !*stop) {
        (void)host_wakeup_take(host); /* this round serves it */
        status = host_step(host, &progress, diag);
        if (status == STATUS_OK)
            status = host_release_report_failure(host, diag);
        if (fn != NULL)
            fn(arg, &progress);
        if (status == STATUS_OK && progress.idle && !host_tasks_are_idle(host))
            (void)wait_idle(host, STOP_POLL_US, stop);
        else if (status == STATUS_OK && progress.idle)
            status = wind_up(host, stop, &done, diag);
        if (status == STATUS_OK) {
            end_error(host);
            tries = 0;
        } else {
            done = false;
            if (backoff_helps(status) && ++tries < RUN_TRIES)
                status = recover(host, status, diag);
            if (status != STATUS_OK &&
                (!backoff_helps(status) || tries >= RUN_TRIES))
                return status;
        }
    }
    if (*stop)
        return STATUS_OK; /* host_close saves the progress */
    /* The run ends without waiting for a blocked mark, so log what blocks
     * it. */
    host_log_blocked_now(host);
    status = host_stalled(host, diag);
    return status == STATUS_OK ? host_report(host, diag) : status;
}

enum status host_drain(struct host *host, struct host_progress *progress,
                       struct diag *diag)
{
    int tries = 0;
    enum status status;

    host_tables_ask(host);
    do {
        status = host_step(host, progress, diag);
        if (status == STATUS_OK) {
            end_error(host);
            tries = 0;
        } else if (status == STATUS_LOST && ++tries < RUN_TRIES) {
            status = recover(host, status, diag);
        }
        if (status == STATUS_OK && progress->idle && expects_work(host)) {
            host_pause(host, OTHERS_PAUSE_US);
            progress->idle = false;
        }
        if (status == STATUS_OK && progress->idle &&
            !(host_tables_are_idle(host) && host_indexes_are_idle(host))) {
            (void)host_wait(host, OTHERS_PAUSE_US);
            progress->idle = false;
        }
    } while (status == STATUS_OK && !progress->idle);
    return status;
}

/* --- running until stopped ------------------------------------------------ */

static void poll_now(struct host *host)
{
    host->poll_at = 0;
    pace_begin(&host->pace);
}

static void poll_later(struct host *host)
{
    host->poll_at = host->marked_at +
                    pace_next(&host->pace, host_marks_are_behind(host));
}

/* The open jobs of a worker that exits would each lose an attempt. */
static bool can_recover(const struct host *host, enum status status,
                        const struct diag *diag)
{
    return backoff_helps(status) || host_awaits_repair(host, status, diag);
}

static enum status run_on(struct host *host, const volatile sig_atomic_t *stop,
                          struct diag *diag)
{
    poll_now(host);
    while (!*stop) {
        struct host_progress progress = {.idle = false};
        int64_t began = clock_monotonic();
        enum status status = STATUS_OK;

        if (host->options.between != NULL)
            status = host->options.between(host->options.between_arg, host,
                                           diag);
        if (status == STATUS_OK)
            status = host_step(host, &progress, diag);
        if (status == STATUS_OK)
            end_error(host);
        while (can_recover(host, status, diag) && !*stop)
            status = recover(host, status, diag);
        if (status != STATUS_OK && !can_recover(host, status, diag))
            return status;
        if (!progress.idle) {
            poll_now(host);
            (void)host_wait(host, 0); /* reads pending notifications */
            continue;
        }
        if (host->marked_at >= began)
            poll_later(host);
        if (host->hurry.woken ||
            wait_idle(host, host->poll_at - clock_monotonic(), stop))
            poll_now(host);
    }
    host->poll_at = 0;
    return STATUS_OK;
}

enum status host_run(struct host *host, const volatile sig_atomic_t *stop,
                     struct diag *diag)
{
    struct application *app = host->app;
    enum status status;

    if (host->options.wait == NULL)
        host->wake = wake_open(app->settings, notify_channel(app->db),
                               &app->log);
    host_meter_open(host);
    host->env.live = true;
    status = run_on(host, stop, diag);
    host->env.live = false;
    wake_close(host->wake);
    host->wake = NULL;
    return status;
}
