#include "feature/erasure/erasure_rights.h"

#include "app/deploy/plan/needed_rights.h"
#include "app/optional_tables.h"
#include "app/typed_events.h"
#include "driver/db/shape.h"
#include "feature/erasure/erasure_work.h"
#include "model/typed/typed_store.h"
#include "store/schema/rights.h"

struct wanted {
    struct application *app;
    struct arena arena;
    struct rights_wanted *items;
    size_t count;
};

/* A table that may be missing is skipped if it is. */
static enum status want(struct wanted *w, const char *table, unsigned rights,
                        bool optional, struct diag *diag)
{
    struct db_shape shape;
    bool exists = true;
    enum status status = optional
                             ? db_describe_table(w->app->db, table, &w->arena,
                                                 &shape, &exists, diag)
                             : STATUS_OK;

    if (status != STATUS_OK || !exists)
        return status;
    w->items = arena_grow(&w->arena, w->items, w->count, sizeof(*w->items));
    w->items[w->count++] = (struct rights_wanted){table, rights};
    return STATUS_OK;
}

static enum status want_declared(struct wanted *w, struct diag *diag)
{
    const struct script *script = w->app->script;
    const struct typed_env env = typed_events_env(w->app, script, &w->arena);
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].kind == DECLARATION_PROJECTION)
            status = want(w, list[i].table,
                          RIGHT_SELECT | RIGHT_UPDATE | RIGHT_DELETE, true,
                          diag);
    for (size_t i = 0; i < env.types->count; i++) {
        const struct event_type *type = &env.types->items[i];

        for (size_t t = 0; status == STATUS_OK && type->personal != NULL &&
                           type->layout != NULL && t < type->layout->ntables;
             t++)
            status = want(
                w, typed_store_shape(&env, &type->layout->tables[t]).name,
                RIGHT_SELECT | RIGHT_INSERT | RIGHT_DELETE, true, diag);
    }
    return status;
}

enum status erasure_rights_check(struct application *app, struct diag *diag)
{
    const struct names *names = &app->settings->names;
    struct wanted w = {.app = app};
    enum status status = want_declared(&w, diag);

    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);
        const unsigned rights = needed_rights_to_erase(app->script, like);

        /* Users of 0.6.0 have no privilege on the rounds, and only calls
         * require one. */
        if (like == TABLE_SAGA_ROUNDS &&
            !erasure_work_has_calls(app->script, NULL))
            continue;
        if (table != NULL && rights != 0)
            status = want(&w, table, rights, like >= TABLE_FIRST_OPTIONAL,
                          diag);
    }
    if (status == STATUS_OK)
        status = rights_check(app->db, w.items, w.count, diag);
    arena_free(&w.arena);
    if (status != STATUS_OK)
        return status;
    return optional_tables_require(
        app, TABLE_BIT(TABLE_ERASURES) | TABLE_BIT(TABLE_ERASED_EVENTS), diag);
}
