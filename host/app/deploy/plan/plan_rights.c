#include "app/deploy/plan/plan_rights.h"

#include "app/typed_events.h"
#include "driver/db/db_vouch.h"
#include "store/schema/columns.h"

struct wants {
    struct plan *plan;
    struct columns columns;
    struct rights_wanted *items;
    size_t count;
};

static void want(struct wants *w, const char *table, unsigned rights)
{
    w->items = arena_grow(&w->plan->arena, w->items, w->count,
                          sizeof(*w->items));
    w->items[w->count++] = (struct rights_wanted){table, rights};
}

/* A start refuses a missing table that it may not create, and names another
 * remedy. Only a named user therefore gets the grants for such a table. */
static void want_declared(struct wants *w, const char *table, unsigned writes)
{
    const struct plan *plan = w->plan;
    const unsigned rights = RIGHT_SELECT |
                            (plan->role != ROLE_READER ? writes : 0);

    if (columns_has(&w->columns, table, NULL))
        want(w, table, rights);
    else if (plan->app->settings->schema_create && plan->role == ROLE_HOST)
        want(w, table, rights | RIGHT_CREATE);
    else if (plan->user != NULL)
        want(w, table, rights | RIGHT_ABSENT);
}

static void want_all(struct wants *w)
{
    struct plan *plan = w->plan;
    const struct names *names = &plan->app->settings->names;
    const struct typed_env env = typed_events_env(plan->app, plan->script,
                                                  &plan->arena);
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);

    want(w, "", RIGHT_SCHEMA);
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name != NULL && columns_has(&w->columns, name, NULL))
            want(w, name, roles_rights(plan->role, like));
    }
    for (size_t i = 0; i < count; i++)
        if (list[i].kind == DECLARATION_PROJECTION)
            want_declared(w, list[i].table, RIGHT_ALL);
    for (size_t i = 0; i < env.types->count; i++) {
        const struct event_type *type = &env.types->items[i];

        if (type->layout == NULL || !typed_is_stored(env.types, type))
            continue;
        for (size_t t = 0; t < type->layout->ntables; t++)
            want_declared(
                w, typed_store_shape(&env, &type->layout->tables[t]).name,
                RIGHT_INSERT | RIGHT_DELETE);
    }
}

static enum status add_grants(struct plan *plan, enum change change,
                              struct diag *diag)
{
    struct db *db = plan->app->db;
    struct wants w = {.plan = plan, .columns = COLUMNS_EMPTY};
    struct buffer grants = BUFFER_EMPTY;
    enum status status = db_begin_read(db, diag);

    if (status == STATUS_OK)
        status = columns_read(db, &w.columns, diag);
    db_rollback(db);
    want_all(&w);
    if (status == STATUS_OK)
        status = rights_grants(db, plan->user, w.items, w.count, &grants, diag);
    if (status == STATUS_OK && grants.len > 0)
        plan_add(plan, change, NULL,
                 "the database user lacks privileges of the role '%s'; run: %s",
                 roles_word(plan->role), grants.data);
    buffer_free(&grants);
    columns_free(&w.columns);
    return status;
}

/* The privileges of a user who only reads say nothing about the hosts. */
static enum status require_host_user(const struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    bool writes = true;
    enum status status = STATUS_OK;

    if (plan->occasion == PLAN_PREVIEW && plan->user == NULL &&
        plan->role == ROLE_HOST)
        status = rights_held(app->db,
                             app->settings->names.table[TABLE_CHECKPOINTS],
                             RIGHT_UPDATE, &writes, diag);
    if (status != STATUS_OK || writes)
        return status;
    diag_set(diag, STATUS_PERMANENT,
             "this user cannot run a host; name the hosts' user with --user");
    diag->denied = true;
    return STATUS_PERMANENT;
}

enum status plan_rights(struct plan *plan, struct diag *diag)
{
    const bool refuses = plan->app->settings->require_safeguards ||
                         plan->role != ROLE_HOST;
    enum status status;

    if (db_vouch_holds(plan->app->db) ||
        (!refuses && plan->occasion != PLAN_PREVIEW))
        return STATUS_OK;
    status = require_host_user(plan, diag);
    if (status == STATUS_OK)
        status = add_grants(
            plan, refuses ? CHANGE_GRANTS : CHANGE_OPTIONAL_GRANTS, diag);
    return status == STATUS_OK
               ? status
               : diag_wrap(diag, "the %ss' privileges", roles_word(plan->role));
}

enum status plan_rights_explain(struct application *app, struct diag *diag)
{
    struct plan plan = {.app = app, .script = app->script};
    struct diag other;

    if (application_connect(app->settings, true, &app->db, &other) != STATUS_OK)
        return diag->status;
    if (add_grants(&plan, CHANGE_GRANTS, &other) == STATUS_OK &&
        plan_refusal(&plan, &other) != STATUS_OK) {
        diag_append(diag, "; %s", other.message);
        plan_name_refusal(diag, other.constraint);
        diag->status = STATUS_REFUSED;
    }
    plan_free(&plan);
    application_disconnect(app);
    return diag->status;
}
