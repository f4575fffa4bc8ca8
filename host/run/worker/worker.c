#include "run/worker/worker.h"

#include "app/application.h"
#include "app/deploy/plan/plan.h"
#include "app/ipc/channel.h"
#include "app/ipc/shared_memory.h"
#include "engine/core/attempt_slot.h"
#include "run/host/host.h"
#include "run/host/start.h"
#include "run/worker/worker_scripts.h"
#include "run/worker/worker_telemetry.h"
#include "store/topic/high_water_mark.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/close_range.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define FIRST_OTHER_FD (WORKER_CONFIG_FD + 1)

/* Interval at which an idle worker shows that it is alive. */
#define TICK_US (CLOCK_SECOND / 10)

/* The supervisor drops wakeups while the channel is full. After this many
 * unread ones, or after another message, any mark may have moved. */
#define MANY_WAKES 16

struct worker_state {
    struct shared_memory memory;
    struct attempt_slot *slot; /* points into `memory` */
    struct channel_reader reader;
    struct worker_scripts scripts;
    struct start start;
    struct application *app;
    const struct log *log;
    struct host *host; /* while it runs */
    bool host_stops;   /* no other worker will replace this one */
};

/* Global because a signal handler sets it. A stop message sets it too. */
static volatile sig_atomic_t stop_asked;

static void on_signal(int number)
{
    (void)number;
    stop_asked = 1;
}

/* SIGINT (Ctrl-C reaches the whole process group) and SIGHUP are left to the
 * supervisor. SIGTERM stops this worker cleanly. */
static void set_signals(void)
{
    struct sigaction action;

    memset(&action, 0, sizeof(action));
    sigemptyset(&action.sa_mask);
    action.sa_handler = SIG_IGN;
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGHUP, &action, NULL);
    action.sa_handler = on_signal;
    sigaction(SIGTERM, &action, NULL);
}

/* Closes descriptors that were inherited from the host's parent, or opened by
 * another thread during the fork. */
static void close_others(void)
{
    if (close_range(FIRST_OTHER_FD, UINT_MAX, 0) == 0)
        return;
    for (int fd = FIRST_OTHER_FD; fd < (int)sysconf(_SC_OPEN_MAX); fd++)
        close(fd);
}

enum status worker_attach(pid_t supervisor, struct diag *diag)
{
    struct stat about;

    if (fstat(WORKER_CHANNEL_FD, &about) != 0 || !S_ISSOCK(about.st_mode))
        return diag_set(diag, STATUS_USAGE,
                        "workers are started by `moontide run` only");
    set_signals();
    close_others();
    (void)fcntl(WORKER_CHANNEL_FD, F_SETFD, FD_CLOEXEC);
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0)
        return diag_set(diag, STATUS_FAILED,
                        "cannot tie this process to its supervisor: %s",
                        strerror(errno));
    /* the supervisor may have died before the death signal was set up */
    if (getppid() != supervisor)
        return diag_set(diag, STATUS_USAGE,
                        "the supervisor %d of this worker has exited",
                        (int)supervisor);
    return STATUS_OK;
}

enum status worker_settings(struct settings *settings, struct diag *diag)
{
    struct buffer snapshot = BUFFER_EMPTY;
    enum status status = shared_memory_read(WORKER_CONFIG_FD, SIZE_MAX,
                                            &snapshot, diag);

    if (status == STATUS_OK)
        status = settings_restore(buffer_text(&snapshot), settings, diag);
    buffer_free(&snapshot);
    return status;
}

/* --- while the host runs ------------------------------------------------- */

/* An open transaction rolls back, as after a crash. */
static void end_without_supervisor(const struct worker_state *worker,
                                   const char *why)
{
    log_write(worker->log, LOG_ERROR, NULL,
              "this worker ends with its supervisor: %s", why);
    _exit(1);
}

static bool take_messages(struct worker_state *worker)
{
    struct channel_message message;
    struct diag diag;
    bool woken = false;
    bool found;
    int wakes = 0;

    do {
        if (channel_reader_next(&worker->reader, CHANNEL_SUPERVISOR, &message,
                                &found, &diag) != STATUS_OK)
            end_without_supervisor(worker, diag.message);
        if (!found)
            break;
        if (message.type == CHANNEL_STOP) {
            stop_asked = 1;
            worker->host_stops = true;
            continue;
        }
        woken = true;
        if (message.type != CHANNEL_WAKE)
            worker_scripts_take(&worker->scripts, &message);
        if (worker->host != NULL)
            host_marks_moved(worker->host, message.type == CHANNEL_WAKE &&
                                                   ++wakes < MANY_WAKES
                                               ? (unsigned)message.number
                                               : HIGH_WATER_MARK_ALL);
    } while (found);
    return woken;
}

/* Reads the available messages. Returns true if one of them ends the wait. */
static bool read_channel(struct worker_state *worker)
{
    char bytes[4096];
    ssize_t n;

    do {
        n = recv(WORKER_CHANNEL_FD, bytes, sizeof(bytes), MSG_DONTWAIT);
        if (n == 0)
            end_without_supervisor(worker, "it is gone");
        if (n < 0 && errno != EAGAIN && errno != EINTR)
            end_without_supervisor(worker, strerror(errno));
        if (n > 0)
            channel_reader_add(&worker->reader, bytes, (size_t)n);
    } while (n == (ssize_t)sizeof(bytes));
    return take_messages(worker);
}

static bool wait_for_work(void *arg, int64_t us)
{
    struct worker_state *worker = arg;
    int64_t until = clock_monotonic() + us;
    int64_t left = us;
    bool woken = false;

    if (worker->host != NULL)
        worker_scripts_answer(worker->host);
    do {
        struct pollfd ask[] = {
            {.fd = WORKER_CHANNEL_FD, .events = POLLIN},
            {.fd = worker->host != NULL ? host_wakeup_fd(worker->host) : -1,
             .events = POLLIN},
        };
        int64_t part = left < TICK_US ? left : TICK_US;
        struct timespec time = {
            .tv_sec = part / CLOCK_SECOND,
            .tv_nsec = part % CLOCK_SECOND * 1000,
        };

        attempt_slot_tick(worker->slot);
        if (ppoll(ask, 2, &time, NULL) > 0)
            woken = read_channel(worker);
        if (ask[1].revents != 0) /* host_wait reports it */
            break;
        left = until - clock_monotonic();
    } while (!woken && !stop_asked && left > 0);
    return woken;
}

static enum status follow_orders(void *arg, struct host *host,
                                 struct diag *diag)
{
    struct worker_state *worker = arg;

    return worker_scripts_apply(&worker->scripts, worker->app, host, diag);
}

/* Reports a database error or a recovery to the supervisor, which logs it once
 * for all workers. A broken channel is detected by the next read. */
static void report_error(void *arg, const struct diag *why)
{
    struct channel_message message = {.type = CHANNEL_WELL};
    struct diag gone;

    (void)arg;
    if (why != NULL)
        message = (struct channel_message){
            .type = CHANNEL_ERROR,
            .number = why->status,
            .text = text_of(why->message),
        };
    (void)!channel_send(WORKER_CHANNEL_FD, &message, &gone);
}

static void report_write(unsigned marks)
{
    channel_hint(WORKER_CHANNEL_FD, CHANNEL_WROTE, marks);
}

/* --- lifecycle ------------------------------------------------------------ */

static enum status run_host(struct application *app,
                            const struct worker_options *options,
                            struct worker_state *worker, struct diag *diag)
{
    const struct host_options host_options = {
        .instance_id = options->instance_id,
        .slot = worker->slot,
        .supervised = true,
        .replaces = options->replaces,
        .joins = options->deployed,
        .reports = worker_scripts_report,
        .reports_arg = app,
        .wait = wait_for_work,
        .wait_arg = worker,
        .between = follow_orders,
        .between_arg = worker,
        .error = report_error,
        .wrote = report_write,
    };
    struct diag close_diag = {.status = STATUS_OK};
    struct host *host;
    enum status status = start_host(&worker->start, app, &host_options, &host,
                                    diag);
    enum status closed;

    if (status != STATUS_OK)
        return status;
    worker->host = host;
    status = channel_send(WORKER_CHANNEL_FD,
                          &(struct channel_message){
                              CHANNEL_READY, 0, text_of(db_url_shown(app->db))},
                          diag);
    if (status == STATUS_OK)
        status = host_run(host, &stop_asked, diag);
    if (status == STATUS_STOPPED)
        status = STATUS_OK;
    worker->host = NULL;
    if (!worker->host_stops)
        host_release_keep_row(host);
    closed = host_close(host, &close_diag);
    if (status == STATUS_OK && closed != STATUS_OK) {
        status = closed;
        *diag = close_diag;
    }
    return status;
}

void worker_report_failure(const struct diag *diag)
{
    struct channel_message failed = {.type = CHANNEL_FAILED,
                                     .number = diag->status};
    struct buffer text = BUFFER_EMPTY;
    struct diag gone;

    plan_pack_refusal(diag, &text);
    failed.text = buffer_text(&text);
    /* a failed send means that the supervisor is gone */
    (void)!channel_send(WORKER_CHANNEL_FD, &failed, &gone);
    buffer_free(&text);
}

static enum status open_application(const struct worker_options *options,
                                    struct worker_state *worker,
                                    struct application *app, struct diag *diag)
{
    struct worker_scripts *scripts = &worker->scripts;

    while (!scripts->has_files && !stop_asked)
        (void)wait_for_work(worker, TICK_US);
    if (stop_asked)
        return diag_set(diag, STATUS_STOPPED, "stopped before the start");
    scripts->has_files = false;
    worker->start.host_id = scripts->host_id;
    worker->start.since = scripts->since;
    return start_application(
        &worker->start, options->settings,
        APPLICATION_DATABASE |
            (scripts->bundle.len > 0 ? APPLICATION_SCRIPTS : 0) |
            (options->deployed ? APPLICATION_HOST : APPLICATION_TABLES),
        buffer_text(&scripts->bundle), app, diag);
}

enum status worker_run(const struct worker_options *options, struct diag *diag)
{
    const struct channel_message stopped = {.type = CHANNEL_STOPPED};
    struct application app = {
        .log = {.out = stderr, .format = options->settings->log_format}};
    struct worker_telemetry own;
    struct worker_state worker = {
        .start = {.stop = &stop_asked, .wait = wait_for_work},
        .app = &app,
        .log = &app.log,
    };
    enum status status = shared_memory_open(WORKER_SLOT_FD, ATTEMPT_SLOT_SIZE,
                                            true, &worker.memory, diag);

    worker.slot = worker.memory.at;
    worker.start.wait_arg = &worker;
    worker_telemetry_open(&own, options->settings);
    if (status == STATUS_OK)
        status = open_application(options, &worker, &app, diag);
    if (status == STATUS_OK) {
        if (options->quiet && app.log.level < LOG_WARN)
            app.log.level = LOG_WARN;
        app.telemetry = own.telemetry;
        worker.start.had = worker.scripts.had.data;
        status = run_host(&app, options, &worker, diag);
        application_close(&app);
    }
    worker_telemetry_close(&own);
    worker_scripts_free(&worker.scripts);
    channel_reader_free(&worker.reader);
    shared_memory_close(&worker.memory);
    if (status != STATUS_OK && status != STATUS_STOPPED) {
        worker_report_failure(diag);
        return status;
    }
    return channel_send(WORKER_CHANNEL_FD, &stopped, diag);
}
