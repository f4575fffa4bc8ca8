#include "front/cli/dev/dev_stranded.h"

#include "app/typed_events.h"
#include "engine/operate/operate_deadlines.h"
#include "feature/jobs/job_view.h"
#include "front/cli/dev/dev_database.h"
#include "model/saga/saga_declared.h"
#include "model/saga/saga_delete.h"
#include "model/saga/saga_list.h"
#include "model/typed/typed_schema.h"

#include <inttypes.h>

#define PAGE 1000

struct ids {
    struct dev_change *change;
    const char *type; /* of sagas */
    const char **items;
    size_t count;
    int64_t deleted;
};

static void add(struct ids *ids, struct text id)
{
    struct arena *arena = &ids->change->arena;

    ids->items = arena_grow(arena, ids->items, ids->count, sizeof(*ids->items));
    ids->items[ids->count++] = arena_string(arena, id);
}

/* `sagas delete` would commit once for each saga. */
static enum status delete_page(struct ids *ids, struct diag *diag)
{
    struct application *app = ids->change->app;
    const struct names *names = &app->settings->names;
    struct arena *arena = &ids->change->arena;
    struct saga_instance *sagas = arena_alloc_zero(arena,
                                                   ids->count * sizeof(*sagas));
    struct saga_deleted *rows = arena_alloc(arena, ids->count * sizeof(*rows));
    struct saga_instances instances;
    size_t count = 0;
    enum status status;

    for (size_t i = 0; i < ids->count; i++)
        sagas[i].saga_id = text_of(ids->items[i]);
    saga_instances_init(&instances, ids->type, names);
    status = saga_instances_load(&instances, app->db, sagas, ids->count, arena,
                                 diag);
    for (size_t i = 0; status == STATUS_OK && i < ids->count; i++)
        if (sagas[i].stored)
            rows[count++] = (struct saga_deleted){
                sagas[i].id, ids->type, sagas[i].saga_id, sagas[i].version};
    ids->count = count;
    ids->deleted += (int64_t)count;
    return count > 0
               ? saga_delete_rows(app->db, names_saga_table(names, ids->type),
                                  rows, count, arena, diag)
               : status;
}

/* Deletes the sagas that `find` gives, until it gives none. */
static enum status delete_sagas(struct ids *ids,
                                enum status (*find)(struct ids *, const void *,
                                                    struct diag *),
                                const void *arg, struct diag *diag)
{
    enum status status;

    do {
        ids->items = NULL;
        ids->count = 0;
        status = find(ids, arg, diag);
        if (status != STATUS_OK || ids->count == 0)
            return status;
        status = db_begin(ids->change->app->db, diag);
        if (status == STATUS_OK)
            status = db_end(ids->change->app->db, delete_page(ids, diag), diag);
    } while (status == STATUS_OK && ids->count > 0);
    return status;
}

static void report(struct dev_change *change, int64_t count, const char *noun,
                   const char *owner)
{
    if (count > 0)
        dev_screen_say(change->screen, DEV_PLAIN,
                       "discarded %" PRId64 " %s%s of %s", count, noun,
                       count == 1 ? "" : "s", owner);
}

static enum status find_any(struct ids *ids, const void *arg, struct diag *diag)
{
    struct application *app = ids->change->app;
    struct saga_list list = {.count = 0};
    enum status status = saga_list_read(
        app->db, &(struct saga_filter){.type = ids->type}, PAGE,
        &ids->change->arena, &list, diag);

    (void)arg;
    for (size_t i = 0; status == STATUS_OK && i < list.count; i++)
        add(ids, list.items[i].instance.saga_id);
    return status;
}

static enum status find_by_deadline(struct ids *ids, const void *name,
                                    struct diag *diag)
{
    struct application *app = ids->change->app;
    const struct operate_env env = {
        .db = app->db, .names = &app->settings->names, .clock = &app->clock};
    struct deadline_list list = {.count = 0};
    enum status status = operate_deadlines_list(
        &env, &(struct deadline_filter){.type = ids->type, .name = name}, PAGE,
        &ids->change->arena, &list, diag);

    for (size_t i = 0; status == STATUS_OK && i < list.count; i++)
        add(ids, list.items[i].deadline.saga_id);
    return status;
}

/* Two needs may name the same saga, so this takes only the first. */
static enum status find_by_step(struct ids *ids, const void *declaration,
                                struct diag *diag)
{
    struct declaration stored = *(const struct declaration *)declaration;
    struct application *app = ids->change->app;
    struct saga_need *needs;
    size_t count;
    enum status status;

    stored.name = ids->type;
    status = saga_declared_needs(app->db, &stored, &ids->change->arena, &needs,
                                 &count, diag);
    if (status == STATUS_OK && count > 0)
        add(ids, needs->example);
    return status;
}

static enum status delete_by_deadlines(struct ids *ids,
                                       const struct declaration *d,
                                       const struct plan *plan,
                                       struct diag *diag)
{
    size_t count;
    const struct text *names = manifest_list_read(
        manifest_get(&plan->previous, ids->type, MANIFEST_DEADLINES),
        &ids->change->arena, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        bool declared = false;

        for (size_t k = 0; k < d->ndeadlines; k++)
            declared |= text_equal(d->deadlines[k], names[i]);
        if (!declared)
            status = delete_sagas(ids, find_by_deadline, names[i].data, diag);
    }
    return status;
}

enum status dev_stranded_all(struct dev_change *change, const char *type,
                             struct diag *diag)
{
    struct ids ids = {.change = change, .type = type};
    enum status status = delete_sagas(&ids, find_any, NULL, diag);

    report(change, ids.deleted, "saga", type);
    return status;
}

enum status dev_stranded_sagas(struct dev_change *change,
                               const struct declaration *d,
                               const struct plan *plan, enum change found,
                               struct diag *diag)
{
    struct ids ids = {.change = change};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i <= d->nrenamed_from; i++) {
        ids.type = i == 0 ? d->name : d->renamed_from[i - 1].data;
        if (found == CHANGE_DEADLINE)
            status = delete_by_deadlines(&ids, d, plan, diag);
        else
            status = delete_sagas(
                &ids, found == CHANGE_STEP ? find_by_step : find_any, d, diag);
    }
    report(change, ids.deleted, "saga", d->name);
    return status;
}

enum status dev_stranded_jobs(struct dev_change *change, const char *listener,
                              struct diag *diag)
{
    static const char *const states[] = {"blocked", "pending", "scheduled",
                                         "failed", NULL};
    enum status status = STATUS_OK;
    int64_t deleted = 0;

    for (size_t i = 0; status == STATUS_OK && states[i] != NULL; i++)
        status = dev_change_run(
            change, "jobs.delete",
            DEV_ARGS("listener", listener, "status", states[i]), &deleted,
            diag);
    report(change, deleted, "job", listener);
    return status;
}

static enum status take_unreadable(void *ids, const struct typed_env *env,
                                   struct jobs *jobs, struct diag *diag)
{
    struct typed_event *events;
    enum status status = job_store_events(env, jobs, &events, diag);

    for (size_t i = 0; status == STATUS_OK && i < jobs->count; i++)
        if (events[i].error != NULL)
            add(ids, typed_store_id(env->arena, &jobs->items[i].id));
    return status;
}

static enum status migrate(struct dev_change *change,
                           const struct typed_env *env,
                           const struct event_type *type, struct diag *diag)
{
    struct ids ids = {.change = change};
    struct buffer sql = BUFFER_EMPTY;
    enum status status = typed_schema_prepare(env, type, TYPED_MAY_BE_NEW,
                                              diag);

    if (status == STATUS_CONFIG) {
        status = typed_schema_migration(env, type, &sql, diag);
        if (status == STATUS_OK)
            status = dev_database_change(env->db, buffer_text(&sql), diag);
        if (status == STATUS_OK)
            dev_screen_say(change->screen, DEV_PLAIN,
                           "migrated the tables of %s", type->name);
    }
    buffer_free(&sql);
    if (status == STATUS_OK)
        status = job_view_each(env, &(struct job_filter){.type = type->name},
                               take_unreadable, &ids, diag);
    for (size_t i = 0; status == STATUS_OK && i < ids.count; i++)
        status = dev_change_run(change, "jobs.delete",
                                DEV_ARGS("id", ids.items[i]), &ids.deleted,
                                diag);
    report(change, ids.deleted, "job", type->name);
    return status;
}

enum status dev_stranded_typed(struct dev_change *change, struct diag *diag)
{
    const struct typed_env env = typed_events_env(
        change->app, change->app->script, &change->arena);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < env.types->count; i++) {
        const struct event_type *type = &env.types->items[i];

        if (type->layout != NULL && typed_is_stored(env.types, type))
            status = migrate(change, &env, type, diag);
    }
    return status;
}
