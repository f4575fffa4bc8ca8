#include "run/supervisor/supervisor.h"

#include "run/supervisor/signals.h"
#include "run/supervisor/supervisor_parts.h"

#include "base/log_limit.h"
#include "base/memory.h"
#include "base/telemetry/metrics.h"
#include "engine/partition/instance.h"
#include "store/topic/high_water_mark.h"

#include <signal.h>
#include <unistd.h>

/* Interval between checks for hung workers. */
#define CHECK_MS 50

/* A worker is killed after this many lease durations of silence, plus 30 s. */
#define SILENT_LEASES 3

/* Maximum starts of a first worker that keeps dying before it is ready. */
#define START_TRIES 5

/* Time allowed for the rest of the shutdown after workers were killed. */
#define LAST_MS 1000

/* Minimum interval between log lines for the same worker failure. */
#define LOG_AGAIN_US (60 * CLOCK_SECOND)

/* --- shutdown ------------------------------------------------------------- */

static int alive(const struct supervisor *supervisor)
{
    int count = http_process_alive(supervisor->http);

    for (int i = 0; i < supervisor->nworkers; i++)
        count += supervisor->workers[i].phase != WORKER_ABSENT;
    return count;
}

/* The loop ends when the last handle is closed. */
static void close_all(struct supervisor *supervisor)
{
    if (supervisor->reloader != NULL)
        reloader_stop(supervisor->reloader);
    uv_close((uv_handle_t *)&supervisor->terminate, NULL);
    uv_close((uv_handle_t *)&supervisor->interrupt, NULL);
    uv_close((uv_handle_t *)&supervisor->check, NULL);
    uv_close((uv_handle_t *)&supervisor->deadline, NULL);
    uv_close((uv_handle_t *)&supervisor->watchdog, NULL);
    http_process_close(supervisor->http);
    for (int i = 0; i < supervisor->nworkers; i++)
        worker_process_close(&supervisor->workers[i]);
}

/* The maintenance thread stops last, because workers need its heartbeats. */
static void end_when_alone(struct supervisor *supervisor)
{
    if (!supervisor->stopping || alive(supervisor) > 0)
        return;
    if (supervisor->maintenance == NULL || supervisor->maintenance_ended)
        close_all(supervisor);
    else
        maintenance_stop(supervisor->maintenance);
}

/* After a refusal, the workers must not even finish their batches. */
static void on_maintenance_ended(void *arg, const struct diag *refusal)
{
    struct supervisor *supervisor = arg;
    const bool was_stopping = supervisor->stopping;

    supervisor->maintenance_ended = true;
    if (refusal != NULL) {
        supervisor_stop(supervisor, refusal);
        for (int i = 0; i < supervisor->nworkers; i++)
            worker_process_kill(&supervisor->workers[i], NULL);
    }
    if (was_stopping)
        end_when_alone(supervisor);
}

/* Fails the run if workers were killed after stop_timeout. This error replaces
 * any earlier error. */
static void note_overdue(struct supervisor *supervisor)
{
    if (supervisor->overdue > 0)
        diag_set(&supervisor->end, STATUS_FAILED,
                 "%d of %d workers did not stop within stop_timeout and were "
                 "killed; their current batches are rolled back",
                 supervisor->overdue, supervisor->nworkers);
}

static void on_deadline(uv_timer_t *timer)
{
    struct supervisor *supervisor = timer->data;

    if (alive(supervisor) == 0) {
        log_write(&supervisor->log, LOG_WARN, NULL,
                  "the database does not answer, so the host exits without "
                  "waiting for it");
        note_overdue(supervisor);
        if (supervisor->end.status == STATUS_OK)
            _exit(0);
        log_write(&supervisor->log, LOG_ERROR, NULL, "%s",
                  supervisor->end.message);
        _exit(1);
    }
    /* give the maintenance thread time to record the exits */
    (void)uv_timer_start(&supervisor->deadline, on_deadline, LAST_MS, 0);
    http_process_stop(supervisor->http, SIGKILL);
    for (int i = 0; i < supervisor->nworkers; i++) {
        struct worker_process *worker = &supervisor->workers[i];

        supervisor->overdue += worker_process_alive(worker);
        worker_process_kill(worker, NULL);
    }
}

void supervisor_stop(struct supervisor *supervisor, const struct diag *diag)
{
    int64_t limit = supervisor->options->settings->stop_timeout_us;

    if (diag != NULL && supervisor->end.status == STATUS_OK)
        supervisor->end = *diag;
    if (supervisor->stopping)
        return;
    supervisor->stopping = true;
    reloader_stop(supervisor->reloader);
    notify_systemd_send(&supervisor->notify, "STOPPING=1");
    http_process_stop(supervisor->http, SIGTERM);
    for (int i = 0; i < supervisor->nworkers; i++) {
        struct worker_process *worker = &supervisor->workers[i];

        (void)uv_timer_stop(&worker->restart);
        worker_process_send(worker, CHANNEL_STOP);
    }
    if (limit > 0)
        (void)uv_timer_start(&supervisor->deadline, on_deadline,
                             (uint64_t)(limit / 1000), 0);
    end_when_alone(supervisor);
}

static void on_signal(uv_signal_t *handle, int number)
{
    struct supervisor *supervisor = handle->data;

    if (supervisor->signal != 0) {
        for (int i = 0; i < supervisor->nworkers; i++)
            worker_process_kill(&supervisor->workers[i], NULL);
        _exit(128 + number);
    }
    supervisor->signal = number;
    supervisor_stop(supervisor, NULL);
}

/* --- worker start and exit ------------------------------------------------ */

/* Records a worker's exit. The attempt that it was making counts as failed,
 * unless the worker ended for an unrelated reason. */
static void record_exit(struct supervisor *supervisor,
                        struct worker_process *worker)
{
    struct dead_worker dead = {.number = worker->number};

    if (supervisor->maintenance == NULL || worker_process_ended_well(worker))
        return;
    memcpy(dead.instance, worker->instance, sizeof(dead.instance));
    dead.has_attempt = worker_process_attempt(worker, &dead.attempt,
                                              &dead.end) &&
                       (worker->hung || !worker->failed) &&
                       supervisor->overdue == 0;
    /* the message's attempt limit ends this crash loop, so skip the backoff */
    if (dead.has_attempt && dead.attempt.kind != ATTEMPT_RESET)
        backoff_reset(&worker->backoff);
    maintenance_record_exit(supervisor->maintenance, &dead);
}

static void wake_workers(struct supervisor *supervisor,
                         const struct worker_process *except, unsigned marks)
{
    for (int i = 0; i < supervisor->nworkers; i++) {
        struct worker_process *worker = &supervisor->workers[i];

        if (worker->phase == WORKER_RUNNING && worker != except)
            worker_process_notify(worker, CHANNEL_WAKE, marks, TEXT_NONE);
    }
}

static void on_moved(void *supervisor, unsigned marks)
{
    wake_workers(supervisor, NULL, marks);
}

/* Each wakeup makes the workers run a round, so one that follows another too
 * soon is left to the poll. */
void supervisor_wrote(struct supervisor *supervisor,
                      const struct worker_process *writer, unsigned marks)
{
    const int64_t now = clock_monotonic();

    if (supervisor->maintenance == NULL || supervisor->maintenance_ended)
        return;
    if (marks != 0 && now - supervisor->relayed_at >=
                          maintenance_wake_gap(supervisor->maintenance)) {
        supervisor->relayed_at = now;
        wake_workers(supervisor, writer, marks);
    }
    maintenance_expect_messages(supervisor->maintenance);
}

static void start_maintenance(struct supervisor *supervisor)
{
    const struct supervisor_options *options = supervisor->options;
    const struct maintenance_events events = {
        .moved = on_moved,
        .ended = on_maintenance_ended,
        .arg = supervisor,
    };
    struct diag diag;

    if (maintenance_open(&supervisor->loop, options->settings, supervisor->id,
                         options->quiet, &events, &supervisor->maintenance,
                         &diag) != STATUS_OK)
        supervisor_stop(supervisor, &diag);
}

void supervisor_worker_ready(struct supervisor *supervisor,
                             struct worker_process *worker,
                             const struct channel_message *ready)
{
    if (worker->ever_ready)
        log_write(&supervisor->log, LOG_INFO, NULL,
                  "worker %d is running again", worker->number);
    worker->ever_ready = true;
    /* the worker missed any wakeup sent before it was ready */
    worker_process_notify(worker, CHANNEL_WAKE, HIGH_WATER_MARK_ALL, TEXT_NONE);
    reloader_continue(supervisor->reloader);
    if (supervisor->started || supervisor->stopping)
        return;
    supervisor->started = true;
    http_process_start(supervisor->http);
    log_write(&supervisor->log, LOG_INFO, NULL,
              "running %zu consumers on " TEXT_FORMAT " in %d worker%s",
              supervisor->standing.host.consumers, TEXT_ARGS(ready->text),
              supervisor->nworkers, supervisor->nworkers == 1 ? "" : "s");
    /* the tables exist and the scripts are valid, so the other workers can
     * start */
    for (int i = 0; i < supervisor->nworkers; i++) {
        if (supervisor->workers[i].phase == WORKER_ABSENT)
            worker_process_start(&supervisor->workers[i]);
    }
    start_maintenance(supervisor);
    standing_update(supervisor);
}

/* Logs a worker's exit. The same failure in several workers is logged once. */
static void log_end(struct supervisor *supervisor,
                    const struct worker_process *worker)
{
    int64_t now = clock_monotonic();
    char how[DIAG_MESSAGE_SIZE];

    if (worker_process_ended_well(worker)) {
        log_write(&supervisor->log, LOG_WARN, NULL,
                  "worker %d was asked to stop; starting a replacement",
                  worker->number);
        return;
    }
    worker_process_how(worker, how, sizeof(how));
    if (strcmp(how, supervisor->logged) == 0 &&
        now - supervisor->logged_at < LOG_AGAIN_US)
        return;
    memcpy(supervisor->logged, how, sizeof(how));
    supervisor->logged_at = now;
    log_write(&supervisor->log, LOG_ERROR, NULL, "worker %d %s: %s",
              worker->number,
              worker->ready_at != 0 ? "has exited" : "cannot start", how);
}

/* Whether this worker's exit means that the host cannot start. */
static bool ends_start(struct supervisor *supervisor,
                       const struct worker_process *worker, struct diag *diag)
{
    char how[DIAG_MESSAGE_SIZE];

    if (supervisor->started || worker->ready_at != 0)
        return false;
    if (worker->failed) {
        *diag = worker->failure;
        return true;
    }
    if (++supervisor->crashes < START_TRIES)
        return false;
    worker_process_how(worker, how, sizeof(how));
    diag_set(diag, STATUS_FAILED,
             "the first worker has died %d times before it was ready, and the "
             "host gives up: %s",
             supervisor->crashes, how);
    return true;
}

/* Fails the run if a worker did not stop cleanly during shutdown. */
static void note_end(struct supervisor *supervisor,
                     const struct worker_process *worker)
{
    char how[DIAG_MESSAGE_SIZE];

    if (worker_process_ended_well(worker) || supervisor->overdue > 0 ||
        supervisor->end.status != STATUS_OK)
        return;
    worker_process_how(worker, how, sizeof(how));
    diag_set(&supervisor->end,
             worker->failed ? worker->failure.status : STATUS_FAILED,
             "worker %d did not stop cleanly: %s", worker->number, how);
}

static void log_outage(struct supervisor *supervisor, int64_t now)
{
    char line[OUTAGE_LINE_SIZE];

    while (outage_line(&supervisor->outage, supervisor->nworkers, now, line))
        log_write(&supervisor->log, LOG_ERROR, NULL, "%s", line);
}

void supervisor_worker_error(struct supervisor *supervisor,
                             struct worker_process *worker,
                             const struct channel_message *error)
{
    char line[OUTAGE_LINE_SIZE];

    if (worker->in_outage && error != NULL)
        outage_continue(&supervisor->outage, error->text, clock_monotonic());
    if (worker->in_outage == (error != NULL))
        return;
    worker->in_outage = error != NULL;
    if (error != NULL) {
        outage_begin(&supervisor->outage, (enum status)error->number,
                     error->text, clock_monotonic());
        return;
    }
    if (!outage_end(&supervisor->outage))
        return;
    log_outage(supervisor, INT64_MAX);
    outage_over(&supervisor->outage, supervisor->nworkers, line);
    log_write(&supervisor->log, LOG_INFO, NULL, "%s", line);
}

void supervisor_worker_gone(struct supervisor *supervisor,
                            struct worker_process *worker)
{
    struct diag diag;

    /* a dead worker cannot report its recovery */
    if (worker->in_outage && outage_end(&supervisor->outage)) {
        log_outage(supervisor, INT64_MAX);
        supervisor->outage = (struct outage){.now = 0};
    }
    worker->in_outage = false;
    record_exit(supervisor, worker);
    standing_update(supervisor);
    reloader_continue(supervisor->reloader);
    if (supervisor->stopping) {
        note_end(supervisor, worker);
        end_when_alone(supervisor);
        return;
    }
    if (ends_start(supervisor, worker, &diag)) {
        supervisor_stop(supervisor, &diag);
        return;
    }
    log_end(supervisor, worker);
    metrics_add(supervisor->metrics.at, METRIC_WORKER_RESTARTS, "", "", 1);
    worker_process_restart(worker);
}

/* --- timers -------------------------------------------------------------- */

struct child_search {
    pid_t pid;
    bool found;
};

static void match_child(uv_handle_t *handle, void *arg)
{
    struct child_search *search = arg;

    search->found |= handle->type == UV_PROCESS && uv_is_active(handle) &&
                     ((uv_process_t *)handle)->pid == search->pid;
}

static bool is_child(void *loop, pid_t pid)
{
    struct child_search search = {.pid = pid};

    uv_walk(loop, match_child, &search);
    return search.found;
}

static void on_check(uv_timer_t *timer)
{
    struct supervisor *supervisor = timer->data;
    const struct settings *settings = supervisor->options->settings;
    const struct worker_watch_limits limits = {
        .handler = settings->limit_time_us,
        .silent = settings->lease_heartbeat_us,
        .hung = SILENT_LEASES * settings->lease_duration_us + CLOCK_SECOND * 30,
    };
    int64_t beaten_at;
    int count = 0;

    signals_reap_orphans(is_child, &supervisor->loop);
    log_report(&supervisor->log, false);
    log_outage(supervisor, clock_monotonic());
    reloader_outage(supervisor->reloader,
                    outage_lasting(&supervisor->outage, clock_monotonic()));
    for (int i = 0; i < supervisor->nworkers; i++) {
        struct worker_process *worker = &supervisor->workers[i];

        if (worker_process_check(worker, &limits))
            supervisor->kept_alive[count++] = worker->instance;
    }
    if (supervisor->maintenance == NULL || supervisor->maintenance_ended)
        return;
    beaten_at = maintenance_keep_alive(supervisor->maintenance,
                                       supervisor->kept_alive, (size_t)count);
    for (int i = 0; i < supervisor->nworkers; i++)
        worker_process_kept_alive(&supervisor->workers[i], beaten_at);
}

static void on_watchdog(uv_timer_t *timer)
{
    const struct supervisor *supervisor = timer->data;

    notify_systemd_send(&supervisor->notify, "WATCHDOG=1");
}

/* --- the run ------------------------------------------------------------- */

static void open_loop(struct supervisor *supervisor)
{
    uv_loop_t *loop = &supervisor->loop;

    /* these calls fail only if descriptors or memory run out */
    (void)uv_signal_init(loop, &supervisor->terminate);
    (void)uv_signal_init(loop, &supervisor->interrupt);
    (void)uv_timer_init(loop, &supervisor->check);
    (void)uv_timer_init(loop, &supervisor->deadline);
    (void)uv_timer_init(loop, &supervisor->watchdog);
    supervisor->terminate.data = supervisor->interrupt.data = supervisor;
    supervisor->check.data = supervisor->deadline.data = supervisor;
    supervisor->watchdog.data = supervisor;
    for (int i = 0; i < supervisor->nworkers; i++)
        worker_process_init(&supervisor->workers[i], supervisor, i + 1);
}

static enum status watch_signals(struct supervisor *supervisor,
                                 struct diag *diag)
{
    int failure = uv_signal_start(&supervisor->terminate, on_signal, SIGTERM);

    if (failure == 0)
        failure = uv_signal_start(&supervisor->interrupt, on_signal, SIGINT);
    if (failure == 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_FAILED, "cannot watch signals: %s",
                    uv_strerror(failure));
}

static enum status run_loop(struct supervisor *supervisor, struct diag *diag)
{
    uint64_t watchdog = (uint64_t)supervisor->notify.watchdog_us / 1000;
    enum status status = watch_signals(supervisor, diag);

    if (status != STATUS_OK)
        return status;
    if (watchdog > 0)
        (void)uv_timer_start(&supervisor->watchdog, on_watchdog, 0, watchdog);
    (void)uv_timer_start(&supervisor->check, on_check, CHECK_MS, CHECK_MS);
    reloader_start(supervisor->reloader);
    (void)uv_run(&supervisor->loop, UV_RUN_DEFAULT);
    log_outage(supervisor, INT64_MAX);
    note_overdue(supervisor);
    if (supervisor->end.status == STATUS_OK && supervisor->started)
        log_write(&supervisor->log, LOG_INFO, NULL, "stopped");
    *diag = supervisor->end;
    return supervisor->end.status;
}

static void open_log(struct supervisor *supervisor)
{
    const struct settings *settings = supervisor->options->settings;

    supervisor->clock = (struct clock){.offset_us = settings->clock_offset_us};
    supervisor->log = (struct log){
        .out = stderr,
        .level = settings->log_level,
        .format = settings->log_format,
        .clock = &supervisor->clock,
        .limit = log_limit_new(),
    };
    if (supervisor->options->quiet && supervisor->log.level < LOG_WARN)
        supervisor->log.level = LOG_WARN;
}

enum status supervisor_run(const struct supervisor_options *options,
                           struct diag *diag)
{
    struct supervisor *supervisor = mem_alloc(sizeof(*supervisor));
    struct buffer snapshot = BUFFER_EMPTY;
    enum status status;
    int failure;

    supervisor->config = supervisor->metrics = SHARED_MEMORY_NONE;
    supervisor->options = options;
    supervisor->nworkers = options->workers;
    instance_new_id(&(struct uuid_source){.left = 0}, supervisor->id);
    open_log(supervisor);
    if (notify_systemd_open(&supervisor->notify, diag) != STATUS_OK)
        log_write(&supervisor->log, LOG_WARN, NULL,
                  "cannot notify the service manager: %s", diag->message);
    settings_snapshot(options->settings, &snapshot);
    status = shared_memory_of("moontide-config", buffer_text(&snapshot),
                              &supervisor->config, diag);
    buffer_free(&snapshot);
    if (status == STATUS_OK && options->listen != NULL)
        status = shared_memory_make("moontide-metrics", metrics_size(), true,
                                    &supervisor->metrics, diag);
    if (status != STATUS_OK)
        goto fail_loop;
    metrics_add(supervisor->metrics.at, METRIC_WORKER_RESTARTS, "", "", 0);
    failure = uv_loop_init(&supervisor->loop);
    if (failure != 0) {
        status = diag_set(diag, STATUS_FAILED,
                          "cannot create an event loop: %s",
                          uv_strerror(failure));
        goto fail_loop;
    }
    supervisor->workers = mem_alloc((size_t)options->workers *
                                    sizeof(*supervisor->workers));
    supervisor->kept_alive = mem_alloc((size_t)options->workers *
                                       sizeof(*supervisor->kept_alive));
    open_loop(supervisor);
    status = http_process_open(supervisor, end_when_alone, &supervisor->http,
                               diag);
    if (status == STATUS_OK)
        status = reloader_open(supervisor, &supervisor->reloader, diag);
    if (status == STATUS_OK)
        status = run_loop(supervisor, diag);
    else
        close_all(supervisor);
    (void)uv_run(&supervisor->loop, UV_RUN_DEFAULT);
    (void)uv_loop_close(&supervisor->loop);
    http_process_free(supervisor->http);
    reloader_free(supervisor->reloader);
    local_files_free(&supervisor->files);
    maintenance_close(supervisor->maintenance);
    mem_free(supervisor->kept_alive);
    mem_free(supervisor->workers);
fail_loop:
    shared_memory_close(&supervisor->metrics);
    shared_memory_close(&supervisor->config);
    notify_systemd_close(&supervisor->notify);
    log_report(&supervisor->log, true);
    log_limit_free(supervisor->log.limit);
    mem_free(supervisor);
    return status;
}
