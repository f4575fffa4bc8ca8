#include "app/deploy/apply/deploy_tables.h"

#include "app/deploy/apply/closing_prepare.h"
#include "app/deploy/apply/contracts_store.h"
#include "app/deploy/apply/projection_switch.h"
#include "app/deploy/facts/table_change.h"
#include "app/feature.h"
#include "app/rebuild/old_rows.h"
#include "app/rebuild/projection_rename.h"
#include "app/rebuild/table_setup.h"
#include "app/tagging.h"
#include "app/typed_events.h"
#include "driver/net/http_client.h"
#include "engine/rows/former.h"
#include "store/schema/statistics.h"
#include "store/topic/read_model_topic.h"

/* Whether the live table belongs to another version. Without a plan, a later
 * deployment decides that. */
static enum status read_defers(const struct deploy_tables *t,
                               const struct declaration *d, bool *defers,
                               struct diag *diag)
{
    struct shadow s = shadow_step_of(t->app, d->name);
    const enum status status = shadow_step_read(&s, diag);

    *defers = s.phase == SHADOW_SWITCHING || side_by_side_defers(&s, d) ||
              (t->plan != NULL ? projection_switch_way(t->plan, d->name) !=
                                     SIDE_BY_SIDE_NONE
                               : side_by_side_may_start(&s, d));
    shadow_free(&s);
    return status;
}

static enum status inspect_projection(const struct deploy_tables *t,
                                      const struct declaration *d,
                                      struct old_rows *found, bool *creates,
                                      struct diag *diag)
{
    bool defers;
    enum status status;

    /* This is a replacement worker; a later deployment may have changed the
     * table. */
    if (t->previous == t->script)
        return STATUS_OK;
    status = old_rows_check(t->app, t->script, d, found, diag);
    if (status != STATUS_OK || found->renamed || t->exist)
        return status;
    status = read_defers(t, d, &defers, diag);
    return status == STATUS_OK && !defers
               ? table_change_inspect(t->app, t->previous, d, creates, diag)
               : status;
}

static enum status locate(const struct declaration *d, enum status status,
                          struct diag *diag)
{
    return status != STATUS_OK && d != NULL
               ? diag_wrap(diag, "%s:%d", d->file, d->line)
               : status;
}

/* A starting host retries a rename with its projection. A side-by-side reader
 * of the topic cannot wait, because its source would count as changed. */
static bool may_defer_renames(const struct plan *plan)
{
    size_t count;
    const struct declaration *list;

    if (plan == NULL || plan->occasion != PLAN_START)
        return false;
    list = script_declarations(plan->script, &count);
    for (const struct declaration *d = list; d < list + count; d++)
        for (size_t i = 0;
             projection_switch_way(plan, d->name) != SIDE_BY_SIDE_NONE &&
             i < d->nsources;
             i++) {
            const char *read = read_model_topic_projection(d->sources[i]);

            if (read != NULL && plan_has(plan, CHANGE_RENAMED, read))
                return false;
        }
    return plan_has(plan, CHANGE_RENAMED, NULL);
}

static enum status run_setup(struct deploy_tables *t,
                             const struct table_setup_item *items, size_t count,
                             struct diag *diag)
{
    const bool creates = !t->exist && t->app->settings->schema_create;
    struct table_setup setup = {.app = t->app,
                                .script = t->script,
                                .items = items,
                                .count = count,
                                .typed = creates,
                                .renames = t->plan != NULL,
                                .owes = t->plan != NULL,
                                .defers = may_defer_renames(t->plan)};
    enum status status;

    status = table_setup_run(&setup, diag);
    t->committed = status == STATUS_OK;
    if (setup.failed != NULL &&
        (status == STATUS_REFUSED || status == STATUS_FAILED)) {
        diag->status = STATUS_REFUSED;
        status = diag_wrap(diag, "on_change");
    }
    return locate(setup.failed, status, diag);
}

/* Prepares the first `ntyped` listeners of typed events, and `list`. */
static enum status prepare_declared(struct deploy_tables *t, size_t ntyped,
                                    const struct declaration *list,
                                    size_t count, struct diag *diag)
{
    const size_t total = ntyped + count;
    struct arena arena = ARENA_EMPTY;
    struct table_setup_item *items = arena_alloc_zero(
        &arena, (total + 1) * sizeof(*items));
    struct old_rows *found = arena_alloc_zero(&arena,
                                              (total + 1) * sizeof(*found));
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < total; i++) {
        const struct declaration *d = i < ntyped
                                          ? &script_event_types(t->script)
                                                 ->listeners[i]
                                          : &list[i - ntyped];

        items[i].declaration = d;
        items[i].tried = t->plan != NULL &&
                         d->kind == DECLARATION_SQL_PROJECTION &&
                         plan_has(t->plan, CHANGE_REBUILD, d->name);
        if (declaration_is_projection(d))
            status = inspect_projection(t, d, &found[i], &items[i].creates,
                                        diag);
        else
            items[i].creates = !t->exist;
        status = locate(d, status, diag);
    }
    if (status == STATUS_OK)
        status = run_setup(t, items, total, diag);
    for (size_t i = 0; status == STATUS_OK && i < total; i++)
        if (found[i].returns)
            status = old_rows_subscribe(t->app, items[i].declaration, &found[i],
                                        diag);
    arena_free(&arena);
    return status;
}

enum status deploy_tables_restore(struct application *app,
                                  const struct declaration *d, bool *lost,
                                  struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    struct deploy_tables tables = {.app = app, .script = app->script};
    const char *successor = NULL;
    struct arena arena = ARENA_EMPTY;
    struct consumer_row row;
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &row, diag);
    if (status == STATUS_OK && !row.exists)
        status = former_read(app->db, d->name, &arena, &successor, diag);
    db_rollback(app->db);
    *lost = status == STATUS_OK && !row.exists && successor == NULL;
    arena_free(&arena);
    if (!*lost)
        return status;
    status = projection_rename(app, app->script, diag);
    return status == STATUS_OK ? prepare_declared(&tables, 0, d, 1, diag)
                               : status;
}

static enum status prepare_features(struct application *app,
                                    const struct script *script,
                                    struct diag *diag)
{
    enum status status = typed_events_create(app, script, diag);

    return status == STATUS_OK ? typed_events_record(app, script, diag)
                               : status;
}

/* A new projection may use the name of a table that was just renamed. */
static enum status prepare_heirs(const struct deploy_tables *t,
                                 const struct declaration *list, size_t count,
                                 struct diag *diag)
{
    struct deploy_tables again = {.app = t->app, .script = t->script};
    enum status status = STATUS_OK;

    if (t->plan == NULL || t->exist || !plan_has(t->plan, CHANGE_RENAMED, NULL))
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].kind == DECLARATION_PROJECTION &&
            plan_has(t->plan, CHANGE_ADDED, list[i].name))
            status = prepare_declared(&again, 0, &list[i], 1, diag);
    return status;
}

enum status deploy_tables_create(struct deploy_tables *t, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(t->script, &count);
    enum status status = prepare_declared(
        t, script_event_types(t->script)->nlisteners, list, count, diag);

    if (status == STATUS_OK)
        status = prepare_heirs(t, list, count, diag);
    return status == STATUS_OK && !t->exist
               ? prepare_features(t->app, t->script, diag)
               : status;
}

enum status deploy_tables_record(const struct deploy_tables *t,
                                 struct diag *diag)
{
    struct application *app = t->app;
    const struct script *script = t->script;
    enum status status = t->previous == script
                             ? tagging_add(app, script, diag)
                             : tagging_prepare(app, script, diag);

    if (status == STATUS_OK)
        status = closing_prepare(app, script, diag);
    if (status == STATUS_OK)
        status = typed_names_update(app, script, diag);
    if (status == STATUS_OK)
        status = contracts_store(app, script, diag);
    if (status == STATUS_OK && t->previous == NULL)
        status = statistics_refresh(app->db, &app->settings->names, diag);
    return status;
}

enum status deploy_tables_prepare(struct application *app,
                                  const struct script *script,
                                  const struct script *previous,
                                  struct diag *diag)
{
    struct deploy_tables tables = {
        .app = app, .script = script, .previous = previous};
    enum status status = deploy_tables_create(&tables, diag);

    return status == STATUS_OK ? deploy_tables_record(&tables, diag) : status;
}
