#include "front/cli/dev/dev_host.h"

#include "app/deploy/apply/upgrade.h"
#include "front/cli/dev/dev_derived.h"
#include "front/cli/dev/dev_effects.h"
#include "front/cli/dev/dev_prepare.h"
#include "front/kit/test_source.h"
#include "run/host/host_parts.h"
#include "run/host/start.h"

#include <poll.h>

#define POLL_MS 40
/* A host that stays busy for this long prints its trace, and serves HTTP. */
#define BUSY_US (2 * CLOCK_SECOND)

struct run {
    const struct dev_host_options *options;
    struct dev_change change;
    struct arena sources; /* their stand-ins */
    struct host *host;
    volatile sig_atomic_t ends;
    bool idle, ready;
    int64_t began, flushed_at;
};

static void flush(struct run *run)
{
    dev_screen_flush(run->change.screen);
    run->flushed_at = clock_monotonic();
}

static bool wait_briefly(void *arg, int64_t us)
{
    struct run *run = arg;
    const struct host *host = run->host;
    struct pollfd wakeup = {.fd = host != NULL ? host_wakeup_fd(host) : -1,
                            .events = POLLIN};

    run->ends |= *run->options->stop ||
                 dev_setup_is_deleted(run->options->setup);
    /* The host also waits after a round that has failed. */
    run->idle = host != NULL && host->idle && !host_marks_are_left(host) &&
                host_tables_are_idle(host);
    if (us > 0 && host != NULL && (run->idle || !host->worked))
        flush(run);
    if (us > 0 && (run->ready || !run->idle))
        (void)poll(&wakeup, 1, POLL_MS);
    return true;
}

static enum status become_ready(struct run *run, struct diag *diag)
{
    enum status status = dev_effects_release(&run->change, diag);

    if (status == STATUS_OK)
        status = dev_http_start(run->options->http, run->change.app, diag);
    if (status != STATUS_OK)
        return status;
    host_retry_stalled(run->host);
    run->options->trace->handlers.replays = false;
    run->ready = true;
    flush(run);
    dev_screen_flush_advice(run->change.screen);
    dev_screen_say(run->change.screen, DEV_PLAIN, "ready in %.2f s",
                   (double)(clock_monotonic() - run->began) / CLOCK_SECOND);
    return STATUS_OK;
}

static enum status between(void *arg, struct host *host, struct diag *diag)
{
    struct run *run = arg;
    const struct dev_host_options *options = run->options;
    enum status status = STATUS_OK;

    if (run->idle && !run->ready)
        status = become_ready(run, diag);
    if (clock_monotonic() - run->flushed_at > BUSY_US) {
        flush(run);
        dev_screen_flush_advice(run->change.screen);
    }
    if (status == STATUS_OK && clock_monotonic() - run->began > BUSY_US)
        status = dev_http_start(options->http, host->app, diag);
    if (*options->stop || options->poll(options->arg, run->ready)) {
        run->ends = 1;
        /* The last round then handles the events of the last requests. */
        dev_http_stop(options->http);
    }
    return status == STATUS_OK
               ? dev_trace_follow(options->trace, host->app, false, diag)
               : status;
}

static enum status start(struct run *run, struct application *app,
                         struct diag *diag)
{
    struct dev_trace *trace = run->options->trace;
    struct dev_change *change = &run->change;
    const struct host_options options = {
        .instance_id = run->options->setup->instance,
        .wait = wait_briefly,
        .wait_arg = run,
        .between = between,
        .between_arg = run};
    const unsigned needs = APPLICATION_DATABASE | APPLICATION_TABLES;
    enum status status = application_reach(app, needs, diag);

    if (status != STATUS_OK && upgrade_is_due(app, diag))
        status = upgrade_reach(app, needs, run->options->stop, diag);
    trace->handlers.replays = true;
    if (status == STATUS_OK)
        status = dev_change_open(change, app, trace->screen, diag);
    if (status == STATUS_OK && app->settings->isolated)
        status = test_source_prepare(app, &run->sources, diag);
    if (status == STATUS_OK)
        status = dev_prepare(change, diag);
    if (status == STATUS_OK)
        status = start_host(&(struct start){.stop = run->options->stop,
                                            .insists = true,
                                            .origin = RELEASE_BY_DEV,
                                            .accepts = RELEASE_ACCEPTS_ALL},
                            app, &options, &run->host, diag);
    if (status == STATUS_OK)
        status = dev_change_confirm(change, diag);
    if (status == STATUS_OK)
        status = dev_derived_check_views(change, diag);
    if (status == STATUS_OK)
        status = dev_prepare_retry(change, diag);
    trace->handlers.replays = !change->first;
    return status;
}

enum status dev_host_run(struct application *app,
                         const struct dev_host_options *options, bool *started,
                         struct diag *diag)
{
    struct run run = {.options = options, .began = clock_monotonic()};
    enum status status;
    struct diag ignored;

    /* A start logs the plan's warnings, which dev_prepare prints itself. */
    app->log.level = LOG_ERROR;
    status = start(&run, app, diag);
    app->log.level = app->settings->log_level;
    *started = status == STATUS_OK;
    if (status == STATUS_OK) {
        run.flushed_at = clock_monotonic();
        host_tables_ask(run.host);
        status = host_run(run.host, &run.ends, diag);
    }
    dev_http_stop(options->http);
    if (run.host != NULL)
        (void)host_close(run.host, &ignored);
    dev_screen_flush(options->trace->screen);
    if (status == STATUS_OK || status == STATUS_STOPPED)
        dev_screen_flush_advice(options->trace->screen);
    dev_change_close(&run.change);
    application_disconnect(app);
    app->source_stand_ins = (struct source_declarations){.count = 0};
    arena_free(&run.sources);
    return status == STATUS_STOPPED ? STATUS_OK : status;
}
