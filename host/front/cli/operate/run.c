#include "front/cli/cli.h"
#include "front/cli/output.h"
#include "front/cli/progress.h"
#include "front/cli/stop.h"
#include "front/cli/streams.h"

#include "app/config/release_link.h"
#include "base/path.h"
#include "base/telemetry/tracer.h"
#include "driver/db/db.h"
#include "driver/db/url.h"
#include "run/host/host.h"
#include "run/host/start.h"
#include "run/supervisor/monitor.h"
#include "run/supervisor/signals.h"
#include "run/supervisor/supervisor.h"

#include <inttypes.h>
#include <unistd.h>

/* State of the progress callback. */
struct run_progress {
    struct host_progress last;
    struct progress line;
};

static void on_progress(void *arg, const struct host_progress *progress)
{
    struct run_progress *run = arg;

    run->last = *progress;
    progress_show(&run->line, progress->applied);
}

static void print_summary(struct cli *cli, const struct host_progress *total,
                          int64_t elapsed_us)
{
    double seconds = (double)elapsed_us / (double)CLOCK_SECOND;
    double rate = seconds > 0 ? (double)total->applied / seconds : 0;
    struct buffer line = BUFFER_EMPTY;

    if (cli->json) {
        fprintf(
            cli->out,
            "{\"applied\":%" PRId64 ",\"failed\":%" PRId64 ",\"fired\":%" PRId64
            ",\"relayed\":%" PRId64 ",\"seconds\":%.3f}\n",
            total->applied, total->failed, total->fired, total->sent, seconds);
        return;
    }
    if (cli->quiet)
        return;
    buffer_append_string(&line, "applied ");
    output_grouped(&line, total->applied);
    buffer_printf(&line, " message%s in %.1f s (",
                  total->applied == 1 ? "" : "s", seconds);
    output_grouped(&line, (int64_t)rate);
    buffer_append_string(&line, "/s)");
    if (total->fired > 0) {
        buffer_append_string(&line, ", fired ");
        output_grouped(&line, total->fired);
        buffer_printf(&line, " deadline%s", total->fired == 1 ? "" : "s");
    }
    if (total->sent > 0) {
        buffer_append_string(&line, ", relayed ");
        output_grouped(&line, total->sent);
    }
    if (total->failed > 0) {
        buffer_append_string(&line, ", failed ");
        output_grouped(&line, total->failed);
    }
    fprintf(cli->err, "%s\n", line.data);
    buffer_free(&line);
}

static enum status run_until_idle(struct cli *cli, struct host *host,
                                  const volatile sig_atomic_t *stop,
                                  struct diag *diag)
{
    struct run_progress run = {.last = {.applied = 0}};
    int64_t start = clock_monotonic();
    enum status status;

    progress_start(&run.line, cli, "messages applied");
    status = host_run_until_idle(host, stop, on_progress, &run, diag);
    progress_end(&run.line);
    if (status == STATUS_STOPPED)
        status = STATUS_OK;
    if (status == STATUS_OK || status == STATUS_FAILED)
        print_summary(cli, &run.last, clock_monotonic() - start);
    return status;
}

static enum status run_forever(struct application *app, struct host *host,
                               const volatile sig_atomic_t *stop,
                               struct diag *diag)
{
    enum status status;

    log_write(&app->log, LOG_INFO, NULL, "running %zu consumers on %s",
              host_release_consumers(host), db_url_shown(app->db));
    status = host_run(host, stop, diag);
    if (status == STATUS_STOPPED)
        status = STATUS_OK;
    if (status == STATUS_OK)
        log_write(&app->log, LOG_INFO, NULL, "stopped");
    return status;
}

static void on_report(void *monitor, const struct host_release_report *report)
{
    monitor_ready(monitor, report->ready, report->consumers);
}

static enum status run_application(struct cli *cli, struct application *app,
                                   struct start *start, struct monitor *monitor,
                                   struct diag *diag)
{
    const struct host_options options = {.slot = monitor_slot(monitor),
                                         .reports = on_report,
                                         .reports_arg = monitor};
    struct diag close_diag = {.status = STATUS_OK};
    struct host *host;
    enum status status = start_host(start, app, &options, &host, diag);
    enum status closed;

    if (status != STATUS_OK)
        return status;
    if (cli_given(cli, "until-idle"))
        status = run_until_idle(cli, host, start->stop, diag);
    else
        status = run_forever(app, host, start->stop, diag);
    closed = host_close(host, &close_diag);
    if (status == STATUS_OK && closed != STATUS_OK) {
        status = closed;
        *diag = close_diag;
    }
    return status;
}

/* Runs the host in this process, without a supervisor. */
static enum status run_here(struct cli *cli, int hangup_fd, struct diag *diag)
{
    const struct settings *settings = &cli->settings;
    struct start start = {.stop = stop_on_signals(),
                          .until_idle = cli_given(cli, "until-idle"),
                          .insists = cli_given(cli, "until-idle")};
    const struct monitor_options monitor_options = {
        .log = {.out = stderr,
                .level = settings->log_level,
                .format = settings->log_format},
        .hangup_fd = hangup_fd,
        .limit_time_us = settings->limit_time_us,
        .stop = start.stop,
    };
    struct application app;
    struct monitor *monitor;
    enum status status = monitor_open(&monitor_options, &monitor, diag);

    if (status != STATUS_OK)
        return status;
    stop_within(settings->stop_timeout_us);
    /* The log of a run with --until-idle may be read slowly, for example in a
     * pager, so wait for the reader at exit. */
    if (cli_given(cli, "until-idle"))
        cli->keep_log_until = start.stop;
    status = start_application(&start, settings,
                               APPLICATION_DATABASE | APPLICATION_EVENT_TYPES |
                                   APPLICATION_TABLES,
                               TEXT_NONE, &app, diag);
    if (status == STATUS_OK) {
        if (cli->quiet && app.log.level < LOG_WARN)
            app.log.level = LOG_WARN;
        if (app.script != NULL)
            script_log_warnings(app.script, &app.log);
        app.telemetry.tracer = tracer_open(&app.log, NULL);
        status = run_application(cli, &app, &start, monitor, diag);
        tracer_close(app.telemetry.tracer);
        application_close(&app);
    }
    monitor_close(monitor);
    return status == STATUS_STOPPED ? STATUS_OK : status;
}

/* If the host was started after `cd current`, where `current` is a symbolic
 * link, a reload must follow that link to the next release. */
static enum status supervise(struct supervisor_options *options,
                             struct diag *diag)
{
    struct buffer logical = BUFFER_EMPTY, real = BUFFER_EMPTY;
    enum status status;

    path_logical(".", &logical);
    options->folder = path_resolve(logical.data, &real, NULL, NULL)
                          ? logical.data
                          : ".";
    db_url_share_bridge();
    status = supervisor_run(options, diag);
    buffer_free(&real);
    buffer_free(&logical);
    return status;
}

/* A worker cannot renew its leases while it runs a handler. */
static void warn_of_short_lease(const struct settings *settings,
                                const struct log *log)
{
    char lease[CLOCK_DURATION_SIZE], limit[CLOCK_DURATION_SIZE];

    if (settings->lease_duration_us >= 2 * settings->limit_time_us)
        return;
    clock_format_duration(settings->lease_duration_us, lease);
    clock_format_duration(settings->limit_time_us, limit);
    log_write(log, LOG_WARN, NULL,
              "lease.duration (%s) is less than twice limits.time (%s), so "
              "another worker may take over the work of a slow handler; raise "
              "lease.duration, or lower limits.time",
              lease, limit);
}

/* This is not a warning, because a variable may be optional. */
static void log_unset_variables(const struct settings *settings,
                                const struct log *log)
{
    char *const *names = settings->unset_variables;
    struct buffer list = BUFFER_EMPTY;

    if (names == NULL)
        return;
    for (size_t i = 0; names[i] != NULL; i++)
        buffer_printf(&list, "%s%s", i > 0 ? ", " : "", names[i]);
    log_write(log, LOG_INFO, NULL,
              "environment variables that the configuration reads and that "
              "are not set: %s",
              list.data);
    buffer_free(&list);
}

static enum status check_settings(const struct settings *settings, bool quiet,
                                  struct diag *diag)
{
    const struct clock clock = {.offset_us = settings->clock_offset_us};
    const struct log log = {.out = stderr,
                            .level = settings->log_level,
                            .format = settings->log_format,
                            .clock = &clock};

    warn_of_short_lease(settings, &log);
    if (!quiet)
        log_unset_variables(settings, &log);
    return release_link_check(settings, &log, diag);
}

static enum status run_host(struct cli *cli, int hangup_fd, struct diag *diag)
{
    struct supervisor_options options = {.quiet = cli->quiet,
                                         .hangup_fd = hangup_fd};
    const char *refused;
    int64_t workers;
    enum status status = cli_settings(cli, &options.settings, diag);

    if (status == STATUS_OK)
        status = cli_integer(cli, "workers", options.settings->workers, 0, 1024,
                             &workers, diag);
    if (status == STATUS_OK)
        status = streams_queue_log(cli, diag);
    if (status == STATUS_OK)
        status = check_settings(options.settings, cli->quiet, diag);
    if (status != STATUS_OK)
        return status;
    settings_pin_database(&cli->settings);
    refused = settings_refuse_workers(options.settings, (int)workers);
    if (refused != NULL)
        return diag_set(diag, STATUS_USAGE, "--workers %d: %s", (int)workers,
                        refused);

    options.listen = cli_value(cli, "listen");
    if (options.listen == NULL && !cli_given(cli, "until-idle") &&
        options.settings->admin.listen[0] != '\0')
        options.listen = options.settings->admin.listen;
    /* other processes cannot see an in-memory database */
    if (workers > 0 && !cli_given(cli, "until-idle") &&
        !db_url_is_memory(options.settings->database)) {
        options.workers = (int)workers;
        if (cli_given(cli, "watch"))
            cli->settings.reload_watch = SETTINGS_WATCH_SAVES;
        return supervise(&options, diag);
    }
    if (options.listen == NULL && !cli_given(cli, "watch"))
        return run_here(cli, hangup_fd, diag);
    return diag_set(diag, STATUS_USAGE,
                    "%s needs worker processes; it cannot run with workers = "
                    "0, --until-idle or an in-memory database",
                    options.listen != NULL ? "the HTTP server" : "--watch");
}

enum status cli_run(struct cli *cli, struct diag *diag)
{
    int hangup_fd;
    enum status status = signals_open_hangup(&hangup_fd, diag);

    if (status != STATUS_OK)
        return status;
    status = run_host(cli, hangup_fd, diag);
    close(hangup_fd);
    return status;
}
