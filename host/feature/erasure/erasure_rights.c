#include "feature/erasure/erasure_rights.h"

#include "app/typed_events.h"
#include "driver/db/shape.h"
#include "model/typed/typed_store.h"
#include "store/schema/roles.h"

struct wanted {
    struct application *app;
    struct arena arena;
    struct rights_wanted *items;
    size_t count;
};

/* A declared table does not exist before its first deployment. */
static enum status want(struct wanted *w, const char *table, unsigned rights,
                        struct diag *diag)
{
    struct db_shape shape;
    bool exists;
    const enum status status = db_describe_table(w->app->db, table, &w->arena,
                                                 &shape, &exists, diag);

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
                          RIGHT_SELECT | RIGHT_UPDATE | RIGHT_DELETE, diag);
    for (size_t i = 0; i < env.types->count; i++) {
        const struct event_type *type = &env.types->items[i];

        for (size_t t = 0; status == STATUS_OK && type->personal != NULL &&
                           type->layout != NULL && t < type->layout->ntables;
             t++)
            status = want(
                w, typed_store_shape(&env, &type->layout->tables[t]).name,
                RIGHT_SELECT | RIGHT_INSERT | RIGHT_DELETE, diag);
    }
    return status;
}

enum status erasure_rights_check(struct application *app, struct diag *diag)
{
    struct wanted w = {.app = app};
    enum status status = roles_check(app->db, &app->settings->names,
                                     ROLE_ERASER, diag);

    if (status == STATUS_OK)
        status = want_declared(&w, diag);
    if (status == STATUS_OK && w.count > 0)
        status = rights_check(app->db, w.items, w.count, diag);
    arena_free(&w.arena);
    return status;
}
