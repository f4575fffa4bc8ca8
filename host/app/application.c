#include "app/application.h"

#include "app/tagging.h"
#include "driver/db/url.h"
#include "driver/net/http_client.h"
#include "engine/rows/deadline.h"
#include "model/saga/saga_table.h"
#include "script/vm/probe.h"
#include "store/schema/routines.h"
#include "store/schema/schema.h"

#include "app/application_steps.h"
#include "app/call_connection.h"
#include "app/config/config_change.h"
#include "app/first_names.h"
#include "app/moved.h"
#include "app/table_sources.h"
#include "base/backoff.h"
#include "base/log_limit.h"
#include "base/path.h"
#include "base/telemetry/notes.h"
#include "store/schema/installation.h"

#include <unistd.h>

/* How long a statement waits for a lock that another program holds. */
#define BUSY_TIMEOUT (5 * CLOCK_SECOND)
/* A host sends no heartbeats while it waits for a lock, so it waits at most the
 * lease duration divided by this number. */
#define BUSY_LEASE_SHARE 2

/* Longest wait at startup; service managers give up after 90 s. */
#define TIMEOUT_CAP (60 * CLOCK_SECOND)

/* Time that a handler may run beyond its limit before it is killed. */
#define HANDLER_GRACE_US (5 * CLOCK_SECOND)

static void open_log(const struct settings *settings, struct application *app)
{
    app->clock = (struct clock){.offset_us = settings->clock_offset_us};
    app->log = (struct log){
        .out = stderr,
        .level = settings->log_level,
        .format = settings->log_format,
        .clock = &app->clock,
        .limit = log_limit_new(),
    };
}

enum status application_clock(struct application *app, int64_t *now_us,
                              struct diag *diag)
{
    return deadline_clock(app->db, &app->clock, now_us, diag);
}

struct script_options application_script_options(const struct application *app,
                                                 struct text bundle)
{
    const struct settings *settings = app->settings;
    struct script_options options = {
        .app_dir = settings->app_dir,
        .scripts = settings->scripts,
        .bundle = bundle,
        .dialect = db_url_dialect(settings->database),
        .partitions = settings->partitions,
        .limits =
            {
                .time_us = settings->limit_time_us,
                .memory = settings->limit_memory,
                .payload = settings->limit_payload,
            },
        .policy = settings->policy,
        .jit = settings->jit,
        .grants = (const char *const *)settings->grants,
        .inputs = settings->inputs,
        .clock = &app->clock,
        .log = &app->log,
    };

    options.inputs.calls_services = settings->http_allow != NULL &&
                                    settings->http_allow[0] != NULL;
    return options;
}

enum status application_script_open(struct application *app,
                                    const struct script_options *options,
                                    struct script **script, struct diag *diag)
{
    enum status status = script_open(options, script, diag);

    if (status != STATUS_OK || app->catalog == NULL)
        return status;
    status = first_names_read(app, *script, diag);
    /* An idle connection may have been closed. */
    if (status == STATUS_LOST &&
        (status = db_reopen(app->db, diag)) == STATUS_OK)
        status = first_names_read(app, *script, diag);
    if (status != STATUS_OK) {
        script_close(*script);
        *script = NULL;
    }
    return status;
}

enum status application_script(struct application *app, struct text bundle,
                               struct script **script, struct diag *diag)
{
    const struct script_options options = application_script_options(app,
                                                                     bundle);

    return application_script_open(app, &options, script, diag);
}

/* How long a host may be silent inside a transaction: one lease, or one handler
 * call if that is longer. This bounds the time for which a stopped host blocks
 * the takeover of its partitions. */
static int64_t host_silence(const struct settings *settings)
{
    int64_t handler = settings->limit_time_us + HANDLER_GRACE_US;

    /* A handler may wait at a breakpoint for any length of time. */
    if (settings->inputs.probe != NULL && settings->inputs.probe->may_stop)
        return 0;
    return settings->lease_duration_us > handler ? settings->lease_duration_us
                                                 : handler;
}

int64_t application_lock_timeout(const struct settings *settings)
{
    int64_t share = settings->lease_duration_us / BUSY_LEASE_SHARE;

    return share < BUSY_TIMEOUT ? share : BUSY_TIMEOUT;
}

#define SECOND_CONNECTION (1U << 30) /* among the APPLICATION_ flags */

struct db_options application_db_options(const struct settings *settings,
                                         unsigned needs)
{
    const bool host = (needs & (APPLICATION_TABLES | APPLICATION_ROWS |
                                APPLICATION_HOST)) != 0;
    struct db_options options = {
        .url = settings->database,
        .busy_timeout = host ? application_lock_timeout(settings)
                             : BUSY_TIMEOUT,
        .unlocked = (needs & SECOND_CONNECTION) != 0,
        .read_only = (needs & APPLICATION_READ_ONLY) != 0,
        .host_tables = names_guarded(&settings->names),
        .no_prepare = !settings->prepare,
        .silence = host ? host_silence(settings) : 0,
        .renewal = config_change_renewal(settings),
    };

    if ((needs & APPLICATION_NO_WAIT) != 0)
        options.busy_timeout = DB_LEAST_BUSY_US;
    return options;
}

static enum status connect_to(const struct settings *settings, bool create,
                              unsigned needs, struct db **db, struct diag *diag)
{
    struct db_options options = application_db_options(settings, needs);

    options.create = create;
    return db_open(&options, db, diag);
}

enum status application_connect(const struct settings *settings, bool read_only,
                                struct db **db, struct diag *diag)
{
    return connect_to(settings, !read_only,
                      read_only ? APPLICATION_READ_ONLY : 0, db, diag);
}

enum status application_connect_second(const struct settings *settings,
                                       struct db **db, struct diag *diag)
{
    return connect_to(settings, true, SECOND_CONNECTION, db, diag);
}

struct schema_options application_schema(const struct settings *settings)
{
    return (struct schema_options){
        .names = &settings->names,
        .partitions = settings->partitions,
        .create = settings->schema_create,
        .copying = settings->copying,
    };
}

enum status application_verify(const struct settings *settings, struct db *db,
                               struct diag *diag)
{
    const struct schema_options schema = application_schema(settings);

    return schema_verify(db, &schema, diag);
}

static enum status read_installation(struct application *app, struct diag *diag)
{
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = installation_read(&app->installation, &state, diag);
    db_rollback(app->db);
    app->installation_read_at = clock_now(&app->clock);
    return status;
}

enum status application_reconnected(struct application *app, struct diag *diag)
{
    app->reconnects++;
    topics_check_marks_again(&app->topics);
    return read_installation(app, diag);
}

/* The connection may now lead to another server, such as a logical replica
 * whose sequences were not copied. */
static enum status check_again(void *arg, struct diag *diag)
{
    struct application *app = arg;
    enum status status = application_verify(app->settings, app->db, diag);

    /* The log of an outage shows only its first error. */
    if (status != STATUS_OK && !backoff_helps(status))
        log_write(&app->log, LOG_ERROR, NULL, "after reconnecting: %s",
                  diag->message);
    return status == STATUS_OK ? application_reconnected(app, diag) : status;
}

enum status application_attach_unchecked(struct application *app, struct db *db,
                                         struct diag *diag)
{
    const struct settings *settings = app->settings;
    enum status status;

    app->db = db;
    status = catalog_open(db_dialect(app->db), settings->names.fill,
                          &app->catalog, diag);
    db_use_catalog(app->db, app->catalog);
    if (status == STATUS_OK)
        status = saga_table_catalogs(app->catalog, db_dialect(app->db),
                                     &settings->names, diag);
    if (status != STATUS_OK)
        return status;
    status = event_store_open(db_dialect(app->db), &settings->names,
                              settings->partitions, &app->store, diag);
    if (status != STATUS_OK)
        return status;
    status = capture_open(db_dialect(app->db), &settings->names,
                          settings->partitions, &app->capture, diag);
    if (status != STATUS_OK)
        return status;
    app->topics.list[app->topics.count++] = event_store_topic(app->store);
    app->topics.list[app->topics.count++] = capture_topic(app->capture);
    app->outbox = (struct outbox){
        .db = app->db,
        .names = &settings->names,
        .ids = &app->ids,
        .hlc = settings->outbox_relay ? &app->hlc : NULL,
        .log = &app->log,
    };
    app->topics.read_models = read_model_topics_new(
        db_dialect(app->db), &settings->names, settings->partitions);
    table_sources_open(app);
    if (tagging_is_used(app->script))
        event_tags_expect(app->store);
    return STATUS_OK;
}

enum status application_attach(struct application *app, struct db *db,
                               struct diag *diag)
{
    enum status status = application_attach_unchecked(app, db, diag);

    if (status == STATUS_OK)
        status = read_installation(app, diag);
    if (status != STATUS_OK)
        return status;
    db_check_reopened(app->db, check_again, app);
    return app->script != NULL ? first_names_read(app, app->script, diag)
                               : STATUS_OK;
}

static enum status open_database(struct application *app, unsigned needs,
                                 struct diag *diag)
{
    const struct settings *settings = app->settings;
    bool creates = (needs & APPLICATION_DATABASE) != 0;
    bool writes = creates || (needs & APPLICATION_ROWS) != 0;
    struct schema_options schema = application_schema(settings);
    enum status status;

    schema.log = &app->log;
    /* A worker that joins a running host must not create a SQLite file: the
     * host's own file may have been moved away. */
    status = app->db != NULL
                 ? STATUS_OK
                 : connect_to(settings,
                              creates && (needs & APPLICATION_HOST) == 0, needs,
                              &app->db, diag);
    if (status != STATUS_OK)
        return status;
    status = creates ? schema_prepare(app->db, &schema, diag)
                     : schema_verify(app->db, &schema, diag);
    if (status == STATUS_OK && creates)
        status = routines_prepare(app->db, &schema, diag);
    if (status == STATUS_OK)
        status = application_attach(app, app->db, diag);
    return status == STATUS_OK && writes ? moved_check(app, diag) : status;
}

/* A host, and an application that only appends events, need no scripts. */
static bool has_scripts(const struct settings *settings)
{
    struct buffer path = BUFFER_EMPTY;
    bool there;

    path_join(settings->app_dir, settings->scripts, &path);
    there = access(path.data, F_OK) == 0;
    buffer_free(&path);
    return there;
}

enum status application_load(const struct settings *settings, unsigned needs,
                             struct text bundle, struct application *app,
                             struct diag *diag)
{
    enum status status = STATUS_OK;

    *app = (struct application){.settings = settings};
    open_log(settings, app);
    app->notes = notes_new(&app->log, &app->telemetry);
    app->http = http_client_new(&(struct http_options){
        .allow = (const char *const *)settings->http_allow,
        .timeout_us = settings->http_timeout_us,
        .max_response = settings->http_max_response,
        .ca = settings->http_ca,
        .secrets = &settings->connectors,
        .loopback_only = settings->isolated,
    });
    if ((needs & APPLICATION_SCRIPTS) != 0 ||
        ((needs & APPLICATION_EVENT_TYPES) != 0 && has_scripts(settings)))
        status = application_script(app, bundle, &app->script, diag);
    if (status != STATUS_OK)
        application_close(app);
    return status;
}

void application_disconnect(struct application *app)
{
    installation_free(&app->installation);
    call_connection_rest(app, 0);
    arena_free(&app->typed_names.arena);
    app->typed_names = (struct typed_names){.count = 0};
    event_store_close(app->store);
    app->store = NULL;
    capture_close(app->capture);
    app->capture = NULL;
    table_sources_close(app);
    read_model_topics_free(app->topics.read_models);
    app->topics = (struct topics){.count = 0};
    if (app->catalog != NULL)
        catalog_close(app->catalog);
    app->catalog = NULL;
    db_close(app->db);
    app->db = NULL;
}

enum status application_reach(struct application *app, unsigned needs,
                              struct diag *diag)
{
    enum status status = STATUS_OK;

    if ((needs & (APPLICATION_DATABASE | APPLICATION_READ_ONLY |
                  APPLICATION_ROWS)) != 0)
        status = open_database(app, needs, diag);
    if (status != STATUS_OK)
        application_disconnect(app);
    return status;
}

enum status application_open(const struct settings *settings, unsigned needs,
                             struct application *app, struct diag *diag)
{
    /* load scripts first, so that a broken one leaves no new database behind */
    enum status status = application_load(settings, needs, TEXT_NONE, app,
                                          diag);

    if (status != STATUS_OK)
        return status;
    status = application_reach(app, needs, diag);
    if (status != STATUS_OK)
        application_close(app);
    return status;
}

int64_t application_timeout(const struct settings *settings)
{
    int64_t wait_timeout = host_silence(settings) + BUSY_TIMEOUT;

    return wait_timeout < TIMEOUT_CAP ? wait_timeout : TIMEOUT_CAP;
}

void application_close(struct application *app)
{
    log_report(&app->log, true);
    script_close(app->script);
    app->script = NULL;
    http_client_free(app->http);
    app->http = NULL;
    application_disconnect(app);
    notes_free(app->notes);
    app->notes = NULL;
    log_limit_free(app->log.limit);
    app->log.limit = NULL;
}
