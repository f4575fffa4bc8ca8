#include "rebuild/table_setup.h"

#include "app/declared_table.h"
#include "base/backoff.h"
#include "rebuild/rebuild_trial.h"
#include "schema/new_objects.h"
#include "schema/schema.h"
#include "schema/table_swap.h"
#include "script/call/sql_text.h"

static bool creates(const struct table_setup *setup, size_t i)
{
    const struct declaration *d = setup->items[i].declaration;

    return setup->items[i].creates && setup->app->settings->schema_create &&
           (d->kind == DECLARATION_PROJECTION || d->tables_file != NULL);
}

static enum status create_one(struct application *app,
                              const struct declaration *d, struct diag *diag)
{
    bool exists;
    enum status status;

    if (d->kind != DECLARATION_PROJECTION)
        return declared_table_script(app, d, diag);
    status = table_swap_exists(app->db, d->table, &exists, diag);
    if (status != STATUS_OK || exists)
        return status;
    if (declared_table_create(app, d, diag) == STATUS_OK)
        return STATUS_OK;
    return diag_wrap(diag, "projection \"%s\": cannot create table \"%s\"",
                     d->name, d->table);
}

static enum status create_all(void *arg, struct diag *diag)
{
    struct table_setup *setup = arg;

    for (size_t i = 0; i < setup->count; i++) {
        const struct declaration *d = setup->items[i].declaration;
        enum status status = creates(setup, i) ? create_one(setup->app, d, diag)
                                               : STATUS_OK;

        if (status != STATUS_OK) {
            setup->failed = d;
            return status;
        }
    }
    return STATUS_OK;
}

static enum status try_all(struct table_setup *setup, rebuild_trial_fn prepare,
                           struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < setup->count; i++) {
        const struct declaration *d = setup->items[i].declaration;

        if (setup->items[i].tried)
            status = rebuild_trial(setup->app, setup->script, d, prepare, setup,
                                   diag);
        if (status != STATUS_OK && setup->failed == NULL)
            setup->failed = d;
    }
    return status;
}

/* Another program may have created objects at the same time. */
static bool is_named(void *arg, const char *name, const char *table)
{
    const struct table_setup *setup = arg;

    for (size_t i = 0; i < setup->count; i++) {
        const struct declaration *d = setup->items[i].declaration;

        if (creates(setup, i) &&
            (d->kind == DECLARATION_PROJECTION
                 ? strcmp(d->table, name) == 0
                 : sql_text_names(d->tables_sql, name) &&
                       sql_text_names(d->tables_sql, table)))
            return true;
    }
    return false;
}

enum status table_setup_run(struct table_setup *setup, struct diag *diag)
{
    struct db *db = setup->app->db;
    const bool atomic = (db_abilities(db) & DB_CAN_UNDO_DDL) != 0;
    struct new_objects objects = {.db = db};
    bool any = false;
    enum status status;

    for (size_t i = 0; i < setup->count; i++)
        any |= creates(setup, i);
    if (!any)
        return try_all(setup, NULL, diag);
    status = atomic ? try_all(setup, create_all, diag) : STATUS_OK;
    if (status == STATUS_OK)
        status = schema_lock(db, diag);
    if (status == STATUS_OK)
        status = new_objects_begin(&objects, diag);
    if (status == STATUS_OK)
        status = create_all(setup, diag);
    if (status == STATUS_OK)
        status = db_commit(db, NULL, diag);
    db_rollback(db);
    if (status == STATUS_OK && !atomic)
        status = try_all(setup, NULL, diag);
    if (status != STATUS_OK && !backoff_helps(status))
        new_objects_drop(&objects, is_named, setup, diag);
    arena_free(&objects.arena);
    return status;
}
