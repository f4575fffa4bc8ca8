#include "front/kit/test_host.h"

#include "app/command/emit.h"
#include "app/deploy/apply/deploy_tables.h"
#include "base/memory.h"
#include "front/features.h"
#include "front/kit/test_http.h"
#include "front/kit/test_mock.h"
#include "front/kit/test_probe.h"
#include "front/kit/test_source.h"
#include "front/kit/test_trace.h"
#include "model/empty_lists.h"
#include "run/host/start.h"

/* The tables exist already, because a spec may append before the host starts.
 * A changed projection halts, so that a spec can rebuild it. */
static enum status start(struct test_host *host, struct diag *diag)
{
    const volatile sig_atomic_t stop = 0;

    return start_host(&(struct start){.stop = &stop,
                                      .insists = true,
                                      .has_tables = true,
                                      .accepts = RELEASE_ACCEPTS_HALTS},
                      &host->app, NULL, &host->host, diag);
}

static enum status reach(struct test_host *host, struct test_database *database,
                         struct diag *diag)
{
    const unsigned needs = APPLICATION_DATABASE | APPLICATION_TABLES;
    enum status status;

    if (database == NULL)
        return application_reach(&host->app, needs, diag);
    status = test_database_reach(database, &host->app, needs, diag);
    host->database = status == STATUS_OK ? database : NULL;
    return status;
}

static void close_application(struct test_host *host)
{
    if (host->database != NULL)
        test_database_give_back(host->database, &host->app);
    application_close(&host->app);
}

enum status test_host_open(struct lua_State *L, int index, const char *app_dir,
                           bool late, struct test_database *database,
                           struct text bundle, struct test_host **host_out,
                           struct diag *diag)
{
    struct test_host *host = mem_alloc(sizeof(*host));
    enum status status;

    /* fill the settings in place, because `names` has pointers into itself */
    status = settings_from_table(L, index, app_dir, &host->settings, diag);
    if (status != STATUS_OK)
        goto fail_settings;
    host->settings.features = features_all;
    host->settings.inputs.in_spec = true;
    test_mock_connect(L, &host->settings.inputs);
    test_probe_connect(L, host->settings.app_dir, &host->settings.inputs);
    status = application_load(&host->settings, APPLICATION_SCRIPTS, bundle,
                              &host->app, diag);
    if (status != STATUS_OK)
        goto fail_application;
    test_publisher_init(&host->publisher);
    test_http_install(host->app.http);
    host->app.stand_in = &host->publisher.function;
    host->app.stages_only = true;
    status = reach(host, database, diag);
    if (status == STATUS_OK)
        status = deploy_tables_prepare(&host->app, host->app.script, NULL,
                                       diag);
    if (status == STATUS_OK)
        status = test_source_prepare(&host->app, &host->sources, diag);
    if (status == STATUS_OK && !late)
        status = start(host, diag);
    if (status != STATUS_OK)
        goto fail_host;
    *host_out = host;
    return STATUS_OK;

fail_host:
    arena_free(&host->sources);
    close_application(host);
fail_application:
    settings_free(&host->settings);
fail_settings:
    mem_free(host);
    return status;
}

void test_host_close(struct test_host *host)
{
    if (host == NULL)
        return;
    if (host->host != NULL)
        (void)host_close(host->host, NULL); /* ignore errors while closing */
    test_publisher_free(&host->publisher);
    close_application(host);
    arena_free(&host->sources);
    settings_free(&host->settings);
    mem_free(host);
}

static enum status store_events(struct test_host *host, bool capture,
                                struct append_event *events, size_t count,
                                struct append_result *results,
                                struct diag *diag)
{
    struct application *app = &host->app;
    const struct append_options options = {
        .ids = &app->ids,
        .now_us = clock_now(&app->clock),
        .payload_limit = host->settings.limit_payload,
    };
    size_t bad = count;
    enum status status = capture ? emit_prepare(app, events, count, &bad, diag)
                                 : script_check_events(app->script, events,
                                                       count, &bad, diag);

    if (status == STATUS_OK)
        status = db_begin(app->db, diag);
    if (status == STATUS_OK)
        status = capture ? emit_write(app, &options, events, count, results,
                                      &bad, diag)
                         : append_events(app->store, app->db, &options, events,
                                         count, results, &bad, diag);
    status = db_end(app->db, status, diag);
    if (status != STATUS_OK) {
        if (bad < count)
            return diag_wrap(diag, "event %zu", bad + 1);
    }
    return status;
}

static void trace_written(const struct test_host *host, bool capture,
                          const struct append_event *event,
                          const struct append_result *result)
{
    const struct message message = {
        .position = result->position,
        .id = result->id,
        .key = capture ? event->key : event->aggregate_id,
        .type = event->type,
        .payload = event->payload,
        .aggregate_type = capture ? TEXT_NONE : event->aggregate_type,
    };

    if (!result->repeated)
        test_trace_event(
            host, capture ? TOPIC_EVENT_CAPTURE : TOPIC_EVENT_STORE, &message);
}

static enum status write_events(struct test_host *host, bool capture,
                                struct append_event *events, size_t count,
                                struct append_result *results,
                                struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    enum status status;

    empty_lists_fix_events(script_event_types(host->app.script), events, count,
                           &arena);
    status = store_events(host, capture, events, count, results, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        trace_written(host, capture, &events[i], &results[i]);
    arena_free(&arena);
    return status;
}

enum status test_host_append(struct test_host *host,
                             struct append_event *events, size_t count,
                             struct append_result *results, struct diag *diag)
{
    return write_events(host, false, events, count, results, diag);
}

enum status test_host_emit(struct test_host *host, struct append_event *events,
                           size_t count, struct append_result *results,
                           struct diag *diag)
{
    return write_events(host, true, events, count, results, diag);
}

enum status test_host_run(struct test_host *host,
                          struct host_progress *progress, struct diag *diag)
{
    /* The test may have created a source's table since the last run. */
    enum status status = test_source_prepare(&host->app, &host->sources, diag);

    if (status == STATUS_OK && host->host == NULL)
        status = start(host, diag);
    if (status != STATUS_OK)
        return status;
    host_retry_stalled(host->host);
    status = host_drain(host->host, progress, diag);
    test_trace_ran(host);
    return status == STATUS_OK ? host_stalled(host->host, diag) : status;
}

enum status test_host_redeliver(struct test_host *host, struct diag *diag)
{
    struct host_progress progress;
    enum status status;

    if (host->host == NULL) {
        status = start(host, diag);
        if (status != STATUS_OK)
            return status;
    }
    host_lose_next_answer(host->host);
    status = test_host_run(host, &progress, diag);
    if (status != STATUS_OK)
        return status;
    host_forget_last_batch(host->host);
    return test_host_run(host, &progress, diag);
}

enum status test_host_restart(struct test_host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (host->host != NULL)
        status = host_close(host->host, diag);
    host->host = NULL;
    if (status == STATUS_OK)
        status = start(host, diag);
    return status;
}

enum status test_host_reload(struct test_host *host, bool accept,
                             struct reload_report *report, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (host->host == NULL)
        status = start(host, diag);
    return status == STATUS_OK ? host_reload(host->host, accept, report, diag)
                               : status;
}

enum status test_host_declaration(struct test_host *host, const char *name,
                                  const struct declaration **declaration,
                                  struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(host->app.script,
                                                         &count);

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, name) == 0) {
            *declaration = &list[i];
            return STATUS_OK;
        }
    return diag_set(diag, STATUS_USAGE,
                    "the application declares no projection '%s'", name);
}
