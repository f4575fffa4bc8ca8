#include "app/typed_events.h"

#include "app/feature.h"
#include "app/listener_files.h"
#include "model/typed/job_subscription.h"
#include "model/typed/typed_schema.h"

struct typed_env typed_events_env(struct application *app,
                                  const struct script *script,
                                  struct arena *arena)
{
    return (struct typed_env){
        .db = app->db,
        .names = &app->settings->names,
        .types = script != NULL ? script_event_types(script) : NULL,
        .ids = &app->ids,
        .installation = &app->installation,
        .clock = &app->clock,
        .notify = app->settings->notify,
        .strict = script != NULL && script_is_strict(script),
        .log = &app->log,
        .version = script != NULL ? script_version(script) : "",
        .arena = arena,
    };
}

enum status typed_events_each(struct typed_review *review, typed_events_fn fn,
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

static enum status check_names(struct typed_review *review,
                               const struct event_type *type, struct diag *diag)
{
    return typed_schema_check_names(&review->env, type, diag);
}

enum status typed_events_check_names(struct application *app,
                                     const struct script *script,
                                     struct diag *diag)
{
    return typed_events_each(
        &(struct typed_review){.env = typed_events_env(app, script, NULL)},
        check_names, diag);
}

enum status typed_events_prepare_type(struct typed_review *review,
                                      const struct event_type *type,
                                      struct diag *diag)
{
    const enum typed_creation creation = review->previews ? TYPED_MAY_BE_NEW
                                                          : TYPED_CREATE;

    return typed_schema_prepare(
        &review->env, type, review->create ? creation : TYPED_MUST_EXIST, diag);
}

enum status typed_events_mark_subscribed(struct application *app,
                                         const struct script *script,
                                         struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, script, &arena);
    const enum status status = script != NULL
                                   ? job_subscription_mark_types(&env, diag)
                                   : STATUS_OK;

    arena_free(&arena);
    return status;
}

enum status typed_events_create(struct application *app,
                                const struct script *script, struct diag *diag)
{
    struct typed_review review = {.env = typed_events_env(app, script, NULL),
                                  .create = app->settings->schema_create};
    enum status status = typed_events_mark_subscribed(app, script, diag);

    if (status == STATUS_OK)
        status = typed_events_each(&review, check_names, diag);

    return status == STATUS_OK
               ? typed_events_each(&review, typed_events_prepare_type, diag)
               : status;
}

enum status typed_events_record(struct application *app,
                                const struct script *script, struct diag *diag)
{
    enum status status = feature_run(FEATURE_ACCEPT_TYPES, app, script, diag);

    if (status == STATUS_OK)
        memcpy(app->typed_version, script_version(script),
               sizeof(app->typed_version));
    return status;
}

bool typed_events_are_prepared(const struct application *app,
                               const struct script *script)
{
    return strcmp(app->typed_version, script_version(script)) == 0;
}

enum status typed_events_prepare(struct application *app,
                                 const struct script *script, struct diag *diag)
{
    enum status status;

    if (typed_events_are_prepared(app, script))
        return STATUS_OK;
    status = typed_events_create(app, script, diag);
    if (status == STATUS_OK)
        status = listener_files_run(app, script, diag);
    return status == STATUS_OK ? typed_events_record(app, script, diag)
                               : status;
}
