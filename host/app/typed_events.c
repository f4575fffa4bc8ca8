#include "app/typed_events.h"

#include "app/declared_table.h"
#include "app/optional_tables.h"
#include "feature/jobs/job_upkeep.h"
#include "feature/jobs/job_view.h"
#include "model/typed/typed_schema.h"

#include <inttypes.h>

#define TABLES                                                                 \
    (TABLE_BIT(TABLE_JOBS) | TABLE_BIT(TABLE_JOB_LISTENERS) |                  \
     TABLE_BIT(TABLE_TYPED_TYPES))
#define DETAIL_TABLES                                                          \
    (TABLE_BIT(TABLE_JOB_DETAILS) | TABLE_BIT(TABLE_JOB_UNIQUES))

struct typed_env typed_events_env(struct application *app,
                                  const struct script *script,
                                  struct arena *arena)
{
    return (struct typed_env){
        .db = app->db,
        .catalog = app->catalog,
        .names = &app->settings->names,
        .types = script != NULL ? script_event_types(script) : NULL,
        .ids = &app->ids,
        .clock = &app->clock,
        .notify = app->settings->notify,
        .strict = app->settings->inputs.strict,
        .has_details = &app->has_job_details,
        .routes = &app->job_routes,
        .log = &app->log,
        .version = script != NULL ? script_version(script) : "",
        .keeps_traces = &app->has_failure_traces,
        .arena = arena,
    };
}

struct review {
    struct typed_env env;
    bool create;
    bool previews;  /* for the plan */
    bool has_types; /* each_stored has found one */
    int64_t checked, unreadable;
    struct diag first;
};

typedef enum status (*type_fn)(struct review *review,
                               const struct event_type *type,
                               struct diag *diag);

static enum status each_stored(struct review *review, type_fn fn,
                               struct diag *diag)
{
    const struct event_types *types = review->env.types;
    struct arena arena = ARENA_EMPTY;
    enum status status = STATUS_OK;

    if (types == NULL)
        return STATUS_OK;
    review->env.arena = &arena;
    for (size_t i = 0; status == STATUS_OK && i < types->count; i++) {
        const struct event_type *type = &types->items[i];

        if (type->layout != NULL && typed_is_stored(types, type)) {
            review->has_types = true;
            status = fn(review, type, diag);
        }
        if (status != STATUS_OK)
            diag_wrap(diag, "%s:%d: event type \"%s\"", type->file, type->line,
                      type->name);
    }
    review->env.arena = NULL;
    arena_free(&arena);
    return status;
}

static enum status check_names(struct review *review,
                               const struct event_type *type, struct diag *diag)
{
    return typed_schema_check_names(&review->env, type, diag);
}

enum status typed_events_check_names(struct application *app,
                                     const struct script *script,
                                     struct diag *diag)
{
    return each_stored(
        &(struct review){.env = typed_events_env(app, script, NULL)},
        check_names, diag);
}

static enum status read_jobs(void *arg, const struct typed_env *env,
                             struct jobs *jobs, struct diag *diag)
{
    struct review *review = arg;
    struct typed_event *events;
    enum status status;

    if (jobs->items->status == JOB_FAILED)
        return STATUS_OK;
    status = job_store_events(env, jobs, &events, diag);
    for (size_t i = 0; status == STATUS_OK && i < jobs->count; i++) {
        review->checked++;
        if (events[i].error != NULL && review->unreadable++ == 0)
            diag_set(&review->first, STATUS_CONFIG, "job %s of '%s': %s",
                     typed_store_id(env->arena, &jobs->items[i].id).data,
                     jobs->items[i].listener, events[i].error);
    }
    return status;
}

static enum status check_jobs(struct review *review,
                              const struct event_type *type, struct diag *diag)
{
    enum status status = job_view_each(&review->env,
                                       &(struct job_filter){.type = type->name},
                                       read_jobs, review, diag);

    if (status != STATUS_OK || review->unreadable == 0)
        return status;
    return diag_set(diag, STATUS_CONFIG,
                    "%" PRId64
                    " waiting job%s cannot be read with this declaration, for "
                    "example %s. Update the stored events, finish the jobs "
                    "with the previous scripts, or delete the jobs",
                    review->unreadable, review->unreadable == 1 ? "" : "s",
                    review->first.message);
}

static enum status prepare_type(struct review *review,
                                const struct event_type *type,
                                struct diag *diag)
{
    const enum typed_creation creation = review->previews ? TYPED_MAY_BE_NEW
                                                          : TYPED_CREATE;

    return typed_schema_prepare(
        &review->env, type, review->create ? creation : TYPED_MUST_EXIST, diag);
}

enum status typed_events_check(struct application *app, int64_t *checked,
                               struct diag *diag)
{
    struct review review = {.env = typed_events_env(app, app->script, NULL),
                            .create = app->settings->schema_create,
                            .previews = true};
    enum status status = each_stored(&review, prepare_type, diag);

    if (status == STATUS_OK)
        status = each_stored(&review, check_jobs, diag);
    *checked = review.checked;
    return status;
}

struct acceptance {
    const char *digest;
    bool same;
};

static enum status take_digest(void *arg, size_t index, struct db_rows *row,
                               struct diag *diag)
{
    struct acceptance *accepted = arg;

    (void)index, (void)diag;
    accepted->same = text_equal(db_get_text(row, 0), text_of(accepted->digest));
    return STATUS_OK;
}

static enum status accept_type(struct review *review,
                               const struct event_type *type, struct diag *diag)
{
    static const struct db_column columns[] = {{"event_type", DB_TEXT, DB_KEY},
                                               {"digest", DB_TEXT, DB_SET}};
    const struct typed_env *env = &review->env;
    const struct db_table table = {env->names->table[TABLE_TYPED_TYPES],
                                   columns, 2, DB_HOST};
    const struct db_value row[] = {db_string(type->name),
                                   db_string(type->layout->digest)};
    struct acceptance accepted = {type->layout->digest, false};
    enum status status = db_lookup(env->db, &table, &row->as.text, 1,
                                   take_digest, &accepted, diag);

    if (status != STATUS_OK || accepted.same)
        return status;
    status = check_jobs(review, type, diag);
    if (status != STATUS_OK || review->previews)
        return status;
    status = db_begin(env->db, diag);
    if (status == STATUS_OK)
        status = db_queue_bulk(env->db, DB_UPSERT, &table, row, 1, -1, diag);
    return job_store_end(env, status, diag);
}

enum status typed_events_inspect(struct application *app,
                                 const struct script *script, struct diag *diag)
{
    struct review review = {.env = typed_events_env(app, script, NULL),
                            .create = app->settings->schema_create,
                            .previews = true};
    enum status status = each_stored(&review, check_names, diag);

    if (status == STATUS_OK)
        status = each_stored(&review, prepare_type, diag);
    if (status != STATUS_OK || !review.has_types ||
        !optional_tables_can_read(app, TABLE_TYPED_TYPES) ||
        !optional_tables_can_read(app, TABLE_JOBS))
        return status;
    return each_stored(&review, accept_type, diag);
}

static bool was_paused(const struct job_heads *heads,
                       const struct delivery_rule *rule)
{
    for (size_t i = 0; i < rule->nformer; i++) {
        const struct job_head *head = job_upkeep_head(heads,
                                                      rule->former[i].data);

        if (head != NULL && head->paused)
            return true;
    }
    return false;
}

static enum status register_listeners(struct application *app,
                                      const struct script *script,
                                      struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, script, &arena);
    struct job_heads heads;
    enum status status = job_store_heads(&env, &heads, diag);

    for (size_t i = 0; status == STATUS_OK && i < env.types->nlisteners; i++) {
        const struct declaration *d = &env.types->listeners[i];

        if (d->delivery.mode != DELIVERY_DEFERRED ||
            job_upkeep_head(&heads, d->name) != NULL)
            continue;
        status = db_begin(env.db, diag);
        if (status == STATUS_OK)
            status = job_store_set_rate(&env, d->name, 0, diag);
        if (status == STATUS_OK && was_paused(&heads, &d->delivery))
            status = job_store_set_paused(&env, d->name, clock_now(env.clock),
                                          diag);
        status = job_store_end(&env, status, diag);
    }
    arena_free(&arena);
    return status;
}

/* Jobs can run without the table of job details, unless a listener has
 * on_failed. */
static enum status prepare_details(struct application *app,
                                   const struct event_types *types,
                                   struct diag *diag)
{
    for (size_t i = 0; i < types->nlisteners; i++) {
        const struct declaration *d = &types->listeners[i];

        if (!d->delivery.on_failed)
            continue;
        if (optional_tables_require(app, DETAIL_TABLES, diag) != STATUS_OK)
            return diag_wrap(diag, "%s:%d: on_failed", d->file, d->line);
        app->has_job_details = true;
        return STATUS_OK;
    }
    return optional_tables_try(app, DETAIL_TABLES, &app->has_job_details, diag);
}

enum status typed_events_create(struct application *app,
                                const struct script *script, struct diag *diag)
{
    struct review review = {.env = typed_events_env(app, script, NULL),
                            .create = app->settings->schema_create};
    const struct event_types *types = script_event_types(script);
    enum status status = each_stored(&review, check_names, diag);

    if (status == STATUS_OK && review.has_types)
        status = optional_tables_require(app, TABLES, diag);
    if (status == STATUS_OK && review.has_types)
        status = prepare_details(app, types, diag);
    if (status == STATUS_OK && review.has_types)
        status = optional_tables_try(app, TABLE_BIT(TABLE_STATE),
                                     &app->job_routes.usable, diag);
    /* Subcommands run synchronous listeners too, and those may publish. */
    if (status == STATUS_OK && script_publishers(script)->count > 0)
        status = optional_tables_try(app, TABLE_BIT(TABLE_OUTBOX_DELAYS),
                                     &app->outbox.has_delays, diag);
    return status == STATUS_OK ? each_stored(&review, prepare_type, diag)
                               : status;
}

enum status typed_events_record(struct application *app,
                                const struct script *script, struct diag *diag)
{
    struct review review = {.env = typed_events_env(app, script, NULL)};
    enum status status = each_stored(&review, accept_type, diag);

    if (status == STATUS_OK && review.has_types)
        status = register_listeners(app, script, diag);
    if (status == STATUS_OK)
        memcpy(app->typed_version, script_version(script),
               sizeof(app->typed_version));
    return status;
}

enum status typed_events_prepare(struct application *app,
                                 const struct script *script, struct diag *diag)
{
    const struct event_types *types = script_event_types(script);
    enum status status;

    if (strcmp(app->typed_version, script_version(script)) == 0)
        return STATUS_OK;
    status = typed_events_create(app, script, diag);
    for (size_t i = 0; status == STATUS_OK && i < types->nlisteners; i++)
        status = declared_table_script(app, &types->listeners[i], diag);
    return status == STATUS_OK ? typed_events_record(app, script, diag)
                               : status;
}
