/*
 * `moontide dev` -- applies every save. It stops the host, removes what the new
 * scripts do not fit (dev_prepare.h), and starts the host again.
 */
#include "base/memory.h"
#include "base/path.h"
#include "base/system.h"
#include "base/telemetry/metrics.h"
#include "driver/db/url.h"
#include "front/cli/dev/dev_database.h"
#include "front/cli/dev/dev_host.h"
#include "front/cli/dev/dev_log.h"
#include "front/cli/dev/dev_setup.h"
#include "front/cli/dev/dev_specs.h"
#include "front/cli/dev/dev_version.h"
#include "front/cli/dev/dev_watch.h"
#include "front/cli/develop/types_file.h"
#include "front/cli/stop.h"

#include <time.h>

#define WAIT_US (CLOCK_SECOND / 20)

struct dev {
    struct dev_setup setup;
    struct dev_screen screen;
    struct dev_trace trace;
    struct dev_http http;
    struct dev_watch watch;
    struct dev_specs specs;
    struct metrics *metrics;     /* outlast a save, for the console's flow */
    struct dev_version *current; /* the running or the last one, or NULL */
    struct dev_version *next;    /* loaded, and not started yet */
    struct timespec saved_at;
    bool runs;
    bool broken; /* the last save has failed */
    bool tested;
    bool follows;         /* dev_setup_events has run on this database */
    int64_t reconnect_at; /* 0, unless a start waits for the database */
};

static void print_title(struct dev *dev, const char *files)
{
    const time_t now = time(NULL);
    struct tm local = {0};

    (void)localtime_r(&now, &local);
    dev_screen_flush(&dev->screen);
    dev_screen_say(&dev->screen, DEV_TITLE, "%02d:%02d:%02d saved%s%s",
                   local.tm_hour, local.tm_min, local.tm_sec,
                   *files != '\0' ? " " : "", files);
}

static void print_failure(struct dev *dev, struct diag *diag, bool continues)
{
    db_url_mask_message(diag);
    dev_screen_say(&dev->screen, DEV_ERROR, "error: %s", diag->message);
    dev_screen_flush_advice(&dev->screen);
    dev_screen_say(&dev->screen, DEV_PLAIN, "%s",
                   continues ? "keeping the previous scripts"
                             : "waiting for the next save");
    dev->broken = dev->tested = true;
}

static void refresh_types(struct dev *dev)
{
    struct diag diag;
    bool stale;

    if (types_file_update(&dev->next->app, TYPES_FILE_REFRESH, &stale, &diag) !=
        STATUS_OK)
        dev_screen_say(&dev->screen, DEV_WARNING, "warning: %s", diag.message);
}

static enum status load(struct dev *dev, struct diag *diag)
{
    enum status status = dev_version_load(&dev->trace, dev->setup.database.data,
                                          &dev->next, diag);

    if (status == STATUS_OK)
        refresh_types(dev);
    if (status == STATUS_OK)
        status = dev_http_listen(&dev->http, &dev->next->settings,
                                 cli_value(dev->screen.cli, "listen"), diag);
    if (status != STATUS_OK) {
        dev_version_free(dev->next);
        dev->next = NULL;
    }
    return status;
}

static void take_save(struct dev *dev)
{
    struct buffer files = BUFFER_EMPTY;
    struct diag diag;

    dev_specs_stop(&dev->specs);
    if (load(dev, &diag) != STATUS_OK) {
        print_title(dev, "");
        print_failure(dev, &diag, dev->runs);
        return;
    }
    if (dev->current != NULL)
        dev_version_compare(dev->current, dev->next, &files);
    if (files.len > 0 || dev->broken || cli_given(dev->screen.cli, "test"))
        print_title(dev, buffer_text(&files).data);
    dev_version_note_unused(dev->next, &dev->saved_at, &dev->screen);
    if (files.len == 0 && dev->runs && !dev->broken) {
        dev_version_free(dev->next);
        dev->next = NULL;
    }
    dev->broken = dev->tested = false;
    buffer_free(&files);
}

static bool poll_files(void *arg, bool ready)
{
    struct dev *dev = arg;

    if (ready && !dev->tested && cli_given(dev->screen.cli, "test"))
        dev_specs_start(&dev->specs, &dev->screen);
    dev->tested |= ready;
    dev_specs_report(&dev->specs, &dev->screen);
    if (dev->next == NULL && dev_watch_poll(&dev->watch))
        take_save(dev);
    return dev->next != NULL;
}

/* The scripts may lie outside the application's folder. */
static void watch_scripts(struct dev *dev, const struct settings *settings)
{
    buffer_clear(&dev->watch.scripts);
    path_join(settings->app_dir, settings->scripts, &dev->watch.scripts);
}

static enum status run_current(struct dev *dev,
                               const volatile sig_atomic_t *stop, bool *started,
                               struct diag *diag)
{
    const struct dev_host_options options = {
        &dev->setup, &dev->trace, &dev->http, stop, poll_files, dev};
    struct application *app = &dev->current->app;
    enum status status;

    *started = false;
    watch_scripts(dev, app->settings);
    dev_screen_forget(&dev->screen);
    dev->screen.secrets = app->settings->inputs.secrets;
    dev->screen.warnings = script_warnings(app->script);
    app->telemetry.metrics = dev->metrics;
    dev->runs = true;
    status = dev_host_run(app, &options, started, diag);
    dev->runs = false;
    app->telemetry.metrics = NULL;
    dev->screen.secrets = NULL;
    dev->screen.warnings = NULL;
    return status;
}

/* Scripts that load can still fail to start, for example in a tables file.
 * Returning to the previous ones would discard data a second time. */
static void run_next(struct dev *dev, const volatile sig_atomic_t *stop)
{
    struct diag diag;
    enum status status;
    bool started;

    dev_version_warn(dev->current, dev->next, &dev->screen);
    dev_version_free(dev->current);
    dev->current = dev->next;
    dev->next = NULL;
    status = run_current(dev, stop, &started, &diag);
    if (*stop && status == STATUS_OK)
        return;
    if (dev_setup_is_deleted(&dev->setup)) {
        if (dev->next == NULL && load(dev, &diag) != STATUS_OK)
            print_failure(dev, &diag, false);
        return;
    }
    if (status == STATUS_OK)
        return;
    if (!started && diag.status == STATUS_REFUSED)
        diag_append(&diag,
                    "\n`moontide dev --reset` starts with an empty database");
    print_failure(dev, &diag, false);
}

/* The user may have stopped, deleted or replaced the database. */
static bool init_database(struct dev *dev)
{
    struct diag diag;

    if (clock_monotonic() < dev->reconnect_at)
        return false;
    if (dev->follows && dev_setup_is_deleted(&dev->setup)) {
        dev_screen_say(&dev->screen, DEV_TITLE,
                       "the database was deleted; creating a new one");
        memset(dev->trace.after, 0, sizeof(dev->trace.after));
        dev->follows = false;
    }
    if (dev_setup_database(&dev->setup, &dev->next->settings, &diag) ==
        STATUS_OK) {
        dev->reconnect_at = 0;
        return true;
    }
    db_url_mask_message(&diag);
    if (dev->reconnect_at == 0)
        dev_screen_say(&dev->screen, DEV_ERROR, "error: %s; trying again",
                       diag.message);
    dev->reconnect_at = clock_monotonic() + CLOCK_SECOND;
    return false;
}

static enum status run(struct dev *dev, struct cli *cli, struct diag *diag)
{
    const volatile sig_atomic_t *stop = stop_on_signals();
    enum status status = STATUS_OK;

    stop_within(cli->settings.stop_timeout_us);
    watch_scripts(dev, &cli->settings);
    (void)clock_gettime(CLOCK_REALTIME, &dev->saved_at);
    dev_watch_reset(&dev->watch);
    if (load(dev, diag) != STATUS_OK)
        print_failure(dev, diag, false);
    while (status == STATUS_OK && !*stop) {
        if (!poll_files(dev, false) || !init_database(dev)) {
            dev_http_refuse(&dev->http, &cli->settings);
            system_sleep(WAIT_US);
            continue;
        }
        dev_http_stop(&dev->http);
        if (!dev->follows)
            status = dev_setup_events(cli, &dev->trace, diag);
        dev->follows = true;
        if (status == STATUS_OK)
            run_next(dev, stop);
    }
    dev_http_stop(&dev->http);
    dev_specs_stop(&dev->specs);
    dev_version_free(dev->next);
    dev_version_free(dev->current);
    return status;
}

enum status cli_dev(struct cli *cli, struct diag *diag)
{
    struct dev dev = {.http = {.screen = &dev.screen, .listener.fd = -1}};
    struct dev_log log = {.trace = &dev.trace};
    enum status status = dev_setup_open(&dev.setup, cli, &dev.http, diag);

    if (status == STATUS_OK) {
        dev.watch.folder = cli->settings.app_dir;
        dev_screen_open(&dev.screen, cli, cli->settings.app_dir);
        dev_trace_init(&dev.trace, &dev.screen);
        dev_log_open(&log);
        dev.metrics = mem_alloc(metrics_size());
        status = run(&dev, cli, diag);
        mem_free(dev.metrics);
        dev_log_close(&log);
        dev_screen_close(&dev.screen);
    }
    buffer_free(&dev.watch.scripts);
    admin_listener_close(&dev.http.listener);
    dev_setup_close(&dev.setup);
    return status;
}
