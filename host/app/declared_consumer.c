#include "app/declared_consumer.h"

#include "app/call_connection.h"
#include "app/feature.h"
#include "app/handler_reads.h"
#include "app/typed_events.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "engine/core/sources.h"
#include "engine/rows/delivery_name.h"
#include "model/effect/listener.h"
#include "model/event_correction.h"
#include "model/http/caller.h"
#include "model/projection/projection.h"
#include "model/projection/sql_projection.h"
#include "model/saga/saga.h"

#include <assert.h>

struct consumer_env declared_consumer_env(const struct application *app)
{
    return (struct consumer_env){
        .db = app->db,
        .names = &app->settings->names,
        .topics = app->topics,
        .ids = (struct uuid_source *)&app->ids,
        .clock = &app->clock,
        .log = &app->log,
        .telemetry = app->telemetry,
        .partitions = app->settings->partitions,
        .batch = (size_t)app->settings->batch,
        .time_limit = app->settings->limit_time_us,
        .batch_bytes = SIZE(CONSUMER_BATCH_BYTES),
        .lock_timeout = application_lock_timeout(app->settings),
    };
}

struct aggregates_options declared_consumer_aggregates(struct application *app)
{
    struct aggregates_options options = {
        .handler = script_handler(app->script),
        .types = script_event_types(app->script),
        .application = app->settings->application,
        .release = script_version(app->script),
        .dialect = db_dialect(app->db),
        .names = &app->settings->names,
        .store = app->store,
        .ids = &app->ids,
        .clock = &app->clock,
        .log = &app->log,
        .telemetry = app->telemetry,
        .payload_limit = app->settings->limit_payload,
        .strict = script_is_strict(app->script),
        .erasable = event_types_have_personal(script_event_types(app->script)),
    };

    options.declarations = script_aggregates(app->script, &options.count);
    return options;
}

static bool is_unconfined(const struct settings *settings)
{
    static const char *const outward[] = {"os", "io", "ffi", "package",
                                          "debug"};

    for (char **grant = settings->grants; grant != NULL && *grant != NULL;
         grant++)
        for (size_t i = 0; i < sizeof(outward) / sizeof(*outward); i++)
            if (strcmp(*grant, outward[i]) == 0)
                return true;
    return settings->inputs.modules != NULL &&
           settings->inputs.modules[0] != NULL;
}

struct effects_options declared_consumer_effects(struct application *app)
{
    return (struct effects_options){
        .capture = app->capture,
        .ids = &app->ids,
        .clock = &app->clock,
        .payload_limit = app->settings->limit_payload,
        .notify = app->settings->notify,
        .unconfined = is_unconfined(app->settings),
        .calls_services = app->settings->http_allow != NULL &&
                          app->settings->http_allow[0] != NULL,
        .aggregates = declared_consumer_aggregates(app),
        .outgoing = outbox_outgoing(&app->outbox),
        .typed = typed_events_env(app, app->script, NULL),
        .http = app->http,
        .metrics = app->telemetry.metrics,
        .notes = app->notes,
        .chains = app->chains,
        .models = handler_reads_wait(app),
        .db = app->db,
        .later_db = &app->db,
        .second = call_connection_of(app),
    };
}

struct projection_options
declared_consumer_projection(struct application *app,
                             const struct declaration *declaration)
{
    return (struct projection_options){
        .declaration = declaration,
        .handler = script_handler(app->script),
        .names = &app->settings->names,
        .ids = &app->ids,
        .clock = &app->clock,
        .db = app->db,
        .partitions = app->settings->partitions,
        .cascade = app->settings->limit_cascade,
        .notify = app->settings->notify,
    };
}

static struct applier make_applier(struct declared_consumer *declared,
                                   struct application *app,
                                   struct handler handler)
{
    const struct declaration *declaration = declared->declaration;
    const struct settings *settings = app->settings;
    const struct projection_options keyed = declared_consumer_projection(
        app, declaration);
    struct effects_options effects = declared_consumer_effects(app);

    declared->delivery_name = mem_alloc(sizeof(*declared->delivery_name));
    declared->delivery_name->installation = &app->installation;
    effects.delivery_name = declared->delivery_name;
    switch (declaration->kind) {
    case DECLARATION_PROJECTION:
        declared->projection = projection_new(&keyed);
        return projection_applier(declared->projection);
    case DECLARATION_SQL_PROJECTION:
    case DECLARATION_AGGREGATE: /* not a consumer */
        break;
    case DECLARATION_LISTENER:
        declared->listener = listener_new(&(struct listener_options){
            .declaration = declaration,
            .handler = handler,
            .db = app->db,
            .effects = effects,
            .time_limit = settings->limit_time_us,
            /* A wrong result could differ from the run that made a call. */
            .may_assume = !effects.calls_services,
        });
        declared->caller = caller_new(declared->listener, declaration,
                                      &effects);
        return listener_applier(declared->listener);
    case DECLARATION_ROUTE:
        FEATURE_EACH (f, settings, declared->routing == NULL)
            declared->routing = f->route;
        assert(declared->routing != NULL);
        declared->route = declared->routing->create(declaration, handler,
                                                    declared->delivery_name);
        return declared->routing->applier(declared->route);
    case DECLARATION_SAGA:
        declared->saga = saga_new(&(struct saga_batch_options){
            .declaration = declaration,
            .handler = handler,
            .names = &settings->names,
            .ids = &app->ids,
            .clock = &app->clock,
            .db = app->db,
            .topics = &app->topics,
            .partitions = settings->partitions,
            .effects = effects,
            .time_limit = settings->limit_time_us,
            .log = &app->log,
        });
        return saga_applier(declared->saga);
    }
    declared->sql_projection = sql_projection_new(declaration, handler, app->db,
                                                  NULL);
    if (declaration->suffix != NULL)
        (void)sql_projection_isolate(declared->sql_projection, app->db);
    return sql_projection_applier(declared->sql_projection);
}

void declared_consumer_init(struct declared_consumer *declared,
                            struct application *app,
                            const struct consumer_env *env,
                            const struct declaration *declaration)
{
    const struct handler handler = script_handler(app->script);
    const struct consumer_name name = {declaration_consumer_type(declaration),
                                       declaration->name};
    struct consumer_options options = {
        .policy = declaration->policy,
        .filter = declaration_filter(declaration),
        .own_key = declaration->own_key,
        .stable_key = declaration->stable_key,
        .states_start = declaration->states_start,
        .starts_now = declaration->starts_now,
        .takes_keyless = declaration->kind != DECLARATION_SAGA,
        .retracts = declaration->retracts,
        .passes_gaps = declaration->passes_gaps,
        .stream_table = declaration_stream_table(declaration),
        .named_types = declaration->nstored,
        .corrections = event_correction_digests(handler.event_types),
        .renamed_from = declaration->renamed_from,
        .nrenamed_from = declaration->kind != DECLARATION_PROJECTION
                             ? declaration->nrenamed_from
                             : 0,
    };
    struct applier applier;

    /* The applier of a shadow overrides the policy for SQL that it refuses. */
    options.policy.decides |= declaration->suffix != NULL;
    *declared = (struct declared_consumer){.declaration = declaration};
    applier = make_applier(declared, app, handler);
    options.epoch = &declared->delivery_name->epoch;
    consumer_init(&declared->consumer, env, &name,
                  topics_find(&app->topics, declaration->source), &options,
                  &applier);
    consumer_declare(&declared->consumer, declaration->version,
                     declaration_is_projection(declaration)
                         ? &declaration->fingerprint
                         : NULL,
                     declaration->rebuild_on_change);
    sources_set(&declared->consumer, declaration->sources,
                declaration->nsources);
}

enum status declared_consumer_load_name(struct declared_consumer *declared,
                                        struct diag *diag)
{
    const struct consumer *c = &declared->consumer;
    struct delivery_name *name = declared->delivery_name;
    const struct state_table state = state_table_of(c->env->db, c->env->names);
    enum status status;

    if (declaration_is_projection(declared->declaration))
        return STATUS_OK;
    name->keyed = declared->declaration->own_key;
    status = delivery_name_load(c->env->db, &c->name, c->row.id, &name->text,
                                diag);
    if (status != STATUS_OK || declared->route != NULL)
        return status;
    status = delivery_name_load_generation(&state, c->name.type, &c->row, name,
                                           diag);
    return status == STATUS_OK && declared->listener != NULL
               ? delivery_name_load_keyed(&state, c->row.id, &name->keyed, diag)
               : status;
}

void declared_consumer_free(struct declared_consumer *declared)
{
    if (declared->delivery_name != NULL)
        buffer_free(&declared->delivery_name->text);
    mem_free(declared->delivery_name);
    consumer_free(&declared->consumer);
    projection_free(declared->projection);
    caller_free(declared->caller);
    listener_free(declared->listener);
    if (declared->route != NULL)
        declared->routing->free(declared->route);
    saga_free(declared->saga);
    sql_projection_free(declared->sql_projection);
}

enum status declared_consumer_find(const struct application *app,
                                   const char *name,
                                   const struct declaration **declaration,
                                   struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    const char **names;
    const char *near;

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, name) == 0) {
            *declaration = &list[i];
            return STATUS_OK;
        }
    names = mem_alloc((count + 1) * sizeof(*names));
    for (size_t i = 0; i < count; i++)
        names[i] = list[i].name;
    names[count] = NULL;
    near = text_nearest(name, names);
    mem_free(names);
    return diag_set(diag, STATUS_USAGE,
                    "no script declares a consumer '%.200s', so it cannot be "
                    "rebuilt%s%s%s; `moontide check` lists the declarations",
                    name, near != NULL ? "; did you mean '" : "",
                    near != NULL ? near : "", near != NULL ? "'?" : "");
}
