#include "app/application.h"

#include "app/contracts.h"
#include "app/declared_table.h"
#include "app/needed_rights.h"
#include "app/old_rows.h"
#include "app/optional_tables.h"
#include "app/publishing.h"
#include "app/side_by_side.h"
#include "app/tagging.h"
#include "app/typed_events.h"
#include "consumer/store/deadline.h"
#include "db/url.h"
#include "model/saga/saga_table.h"
#include "outcall/http_client.h"
#include "schema/routines.h"
#include "schema/schema.h"
#include "schema/statistics.h"
#include "script/vm/probe.h"

#include "app/inboxes.h"
#include "app/schedules.h"
#include "app/table_sources.h"
#include "base/log_limit.h"
#include "base/memory.h"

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

enum status application_script(struct application *app, struct text bundle,
                               struct script **script, struct diag *diag)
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
    return script_open(&options, script, diag);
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

static enum status connect_to(const struct settings *settings, bool create,
                              unsigned needs, struct db **db, struct diag *diag)
{
    const bool host = (needs & (APPLICATION_TABLES | APPLICATION_ROWS |
                                APPLICATION_HOST)) != 0;
    struct db_options options = {
        .url = settings->database,
        .busy_timeout = host ? application_lock_timeout(settings)
                             : BUSY_TIMEOUT,
        .create = create,
        .read_only = (needs & APPLICATION_READ_ONLY) != 0,
        .host_tables = names_guarded(&settings->names),
        .no_prepare = !settings->prepare,
        .silence = host ? host_silence(settings) : 0,
    };

    if ((needs & APPLICATION_NO_WAIT) != 0)
        options.busy_timeout = DB_LEAST_BUSY_US;
    *db = NULL;
    return db_open(&options, db, diag);
}

enum status application_connect(const struct settings *settings, bool read_only,
                                struct db **db, struct diag *diag)
{
    return connect_to(settings, !read_only,
                      read_only ? APPLICATION_READ_ONLY : 0, db, diag);
}

static enum status open_database(struct application *app, unsigned needs,
                                 struct diag *diag)
{
    const struct settings *settings = app->settings;
    bool creates = (needs & APPLICATION_DATABASE) != 0;
    struct schema_options schema = {
        .names = &settings->names,
        .partitions = settings->partitions,
        .create = settings->schema_create,
        .log = &app->log,
    };
    enum status status;

    /* A worker that joins a running host must not create a SQLite file: the
     * host's own file may have been moved away. */
    status = connect_to(settings, creates && (needs & APPLICATION_HOST) == 0,
                        needs, &app->db, diag);
    if (status != STATUS_OK)
        return status;
    status = catalog_open(db_dialect(app->db), settings->names.fill,
                          &app->catalog, diag);
    if (status == STATUS_OK)
        status = saga_table_catalogs(app->catalog, db_dialect(app->db),
                                     &settings->names, diag);
    if (status != STATUS_OK)
        return status;
    status = creates ? schema_prepare(app->db, &schema, diag)
                     : schema_verify(app->db, &schema, diag);
    if (status == STATUS_OK && creates)
        status = routines_prepare(app->db, &schema, &app->log, diag);
    if (status != STATUS_OK)
        return status;
    status = event_store_open(db_dialect(app->db), &settings->names,
                              app->catalog, settings->partitions, &app->store,
                              diag);
    if (status != STATUS_OK)
        return status;
    status = capture_open(db_dialect(app->db), &settings->names, app->catalog,
                          settings->partitions, &app->capture, diag);
    if (status != STATUS_OK)
        return status;
    app->topics.list[app->topics.count++] = event_store_topic(app->store);
    app->topics.list[app->topics.count++] = capture_topic(app->capture);
    app->outbox = (struct outbox){
        .db = app->db,
        .catalog = app->catalog,
        .names = &settings->names,
        .ids = &app->ids,
        .hlc = settings->outbox_relay ? &app->hlc : NULL,
        .log = &app->log,
    };
    app->topics.read_models = read_model_topics_new(
        db_dialect(app->db), &settings->names, app->catalog,
        settings->partitions);
    table_sources_open(app);
    if (tagging_is_used(app->script))
        event_tags_expect(app->store);
    return STATUS_OK;
}

/* Prepares a query table, unless a rebuild will recreate it; see host_open. */
static enum status prepare_query_table(struct application *app,
                                       const struct declaration *declaration,
                                       struct diag *diag)
{
    bool recreate;
    enum status status = declared_table_on_change(app, declaration, &recreate,
                                                  diag);

    if (status == STATUS_OK && !recreate)
        status = side_by_side_read_defers(app, declaration, &recreate, diag);
    if (status != STATUS_OK || recreate)
        return status;
    return declared_table_prepare(app, declaration, diag);
}

static bool has_shape_of(const struct script *former,
                         const struct declaration *declaration)
{
    size_t count = 0;
    const struct declaration *list = former != NULL
                                         ? script_declarations(former, &count)
                                         : NULL;

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, declaration->name) == 0)
            return strcmp(list[i].fingerprint.part[FINGERPRINT_SHAPE],
                          declaration->fingerprint.part[FINGERPRINT_SHAPE]) ==
                   0;
    return false;
}

static enum status prepare_tables(struct application *app,
                                  const struct script *script,
                                  const struct script *former,
                                  const struct declaration *declaration,
                                  struct diag *diag)
{
    /* This is a replacement worker; a later deployment may have changed the
     * table. */
    if (declaration_is_projection(declaration) && former == script)
        return STATUS_OK;
    if (declaration_is_projection(declaration)) {
        bool skips;
        enum status status = old_rows_check(app, script, declaration, &skips,
                                            diag);

        skips = status != STATUS_OK || skips ||
                has_shape_of(former, declaration);
        /* The tables file of another version may not fit the live tables. */
        if (!skips && declaration->kind == DECLARATION_SQL_PROJECTION)
            status = side_by_side_read_defers(app, declaration, &skips, diag);
        if (status != STATUS_OK || skips)
            return status;
    }
    if (declaration->kind == DECLARATION_PROJECTION)
        return prepare_query_table(app, declaration, diag);
    return declared_table_script(app, declaration, diag);
}

enum status application_tables_of(struct application *app,
                                  const struct declaration *declaration,
                                  struct diag *diag)
{
    return prepare_tables(app, app->script, NULL, declaration, diag);
}

static enum status prepare_call_keys(struct application *app, struct diag *diag)
{
    struct http_options *http = http_client_options(app->http);
    enum status status = optional_tables_try(app, TABLE_BIT(TABLE_CALL_KEYS),
                                             &http->keeps_keys, diag);

    if (status == STATUS_OK)
        http->reads_keys = http->keeps_keys ||
                           optional_tables_can_read(app, TABLE_CALL_KEYS);
    return status;
}

static enum status prepare_all(struct application *app,
                               const struct script *script,
                               const struct script *former, struct diag *diag)
{
    size_t count = 0;
    const struct declaration *declarations = script_declarations(script,
                                                                 &count);
    enum status status = publishing_prepare(app, script, diag);

    if (status == STATUS_OK)
        status = inboxes_prepare(app, script, diag);
    if (status == STATUS_OK)
        status = table_sources_prepare(app, script, diag);
    if (status == STATUS_OK)
        status = typed_events_prepare(app, script, diag);
    if (status == STATUS_OK)
        status = schedules_prepare(app, script, diag);
    if (status == STATUS_OK)
        status = former == script ? tagging_add(app, script, diag)
                                  : tagging_prepare(app, script, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (declarations[i].nassociations > 0)
            status = optional_tables_require(
                app, TABLE_BIT(TABLE_SAGA_ASSOCIATIONS), diag);
    if (status == STATUS_OK)
        status = optional_tables_try(app, TABLE_BIT(TABLE_FAILURE_TRACES),
                                     &app->has_failure_traces, diag);
    if (status == STATUS_OK && app->settings->http_allow != NULL &&
        app->settings->http_allow[0] != NULL)
        status = prepare_call_keys(app, diag);
    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < count; i++) {
        const struct declaration *declaration = &declarations[i];

        status = prepare_tables(app, script, former, declaration, diag);
        if (status != STATUS_OK)
            return diag_wrap(diag, "%s:%d", declaration->file,
                             declaration->line);
    }
    status = needed_rights_read_models(app, script, diag);
    if (status == STATUS_OK)
        status = typed_names_update(app, script, diag);
    if (status == STATUS_OK)
        status = contracts_review(app, script, former, diag);
    if (status == STATUS_OK && former == NULL)
        status = statistics_refresh(app->db, &app->settings->names, diag);
    return status;
}

enum status application_tables(struct application *app,
                               const struct script *script,
                               const struct script *former, struct diag *diag)
{
    enum status status = needed_rights_host(app, script, diag);

    app->typed_version[0] = '\0'; /* a failover may have lost those tables */
    if (status == STATUS_OK)
        status = optional_tables_survey(app, diag);
    if (status == STATUS_OK)
        status = prepare_all(app, script, former, diag);
    app->tables_surveyed = false;
    return status;
}

/* An application that only appends events needs no scripts folder. */
static bool has_scripts(const struct settings *settings)
{
    struct buffer path = BUFFER_EMPTY;
    bool there;

    buffer_printf(&path, "%s/%s", settings->app_dir, settings->scripts);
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
    app->http = http_client_new(&(struct http_options){
        .allow = (const char *const *)settings->http_allow,
        .timeout_us = settings->http_timeout_us,
        .max_response = settings->http_max_response,
        .ca = settings->http_ca,
        .secrets = &settings->connectors,
    });
    if ((needs & APPLICATION_SCRIPTS) != 0 ||
        ((needs & APPLICATION_EVENT_TYPES) != 0 && has_scripts(settings)))
        status = application_script(app, bundle, &app->script, diag);
    if (status != STATUS_OK)
        application_close(app);
    return status;
}

static void close_database(struct application *app)
{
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
    if (status == STATUS_OK && (needs & APPLICATION_TABLES) != 0)
        status = application_tables(app, app->script, NULL, diag);
    if (status != STATUS_OK)
        close_database(app);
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
    close_database(app);
    log_limit_free(app->log.limit);
    app->log.limit = NULL;
}
