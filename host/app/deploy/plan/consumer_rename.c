#include "app/deploy/plan/consumer_rename.h"

#include "engine/rows/former.h"
#include "model/saga/saga_table.h"

enum status consumer_rename_find(struct consumer_rename *r, struct diag *diag)
{
    struct application *app = r->plan->app;
    struct consumer_name name = {declaration_consumer_type(r->d), r->d->name};
    enum status status = registry_read(app->db, &name, &r->own, diag);

    r->former = r->successor = r->missed = NULL;

    if (status == STATUS_OK && !r->own.exists)
        status = former_read(app->db, former_name_of(&name, &r->arena),
                             &r->arena, &r->successor, diag);
    for (size_t i = 0;
         status == STATUS_OK && r->former == NULL && i < r->d->nrenamed_from;
         i++) {
        name.name = r->d->renamed_from[i].data;
        status = registry_read(app->db, &name, &r->row, diag);
        if (r->row.exists)
            *(r->own.exists ? &r->missed : &r->former) = name.name;
    }
    /* A merge has renamed one listed consumer, and the others have moved. */
    for (size_t i = 0;
         status == STATUS_OK && r->missed != NULL && i < r->d->nrenamed_from;
         i++) {
        const char *successor = NULL;

        name.name = r->d->renamed_from[i].data;
        status = former_read(app->db, former_name_of(&name, &r->arena),
                             &r->arena, &successor, diag);
        if (successor != NULL && strcmp(successor, r->d->name) == 0)
            r->missed = NULL;
    }
    return status;
}

enum status consumer_rename_successor(struct application *app,
                                      const struct script *script,
                                      const struct declaration *d,
                                      struct arena *arena,
                                      const char **successor, struct diag *diag)
{
    struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct consumer_row row = {.exists = false};
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    enum status status = STATUS_OK;

    /* A rename removes the record of its new name, so there is no cycle. */
    while (status == STATUS_OK && name.name != NULL && !row.exists) {
        status = registry_read(app->db, &name, &row, diag);
        if (status == STATUS_OK && !row.exists)
            status = former_read(app->db, former_name_of(&name, arena), arena,
                                 &name.name, diag);
    }
    *successor = status == STATUS_OK ? name.name : NULL;
    for (size_t i = 0; *successor != NULL && i < count; i++)
        if (strcmp(list[i].name, *successor) == 0)
            *successor = NULL;
    return status;
}

enum status consumer_rename_inspect(struct plan *plan,
                                    const struct declaration *d,
                                    const char **stored, struct diag *diag)
{
    const struct names *names = &plan->app->settings->names;
    const char *kind = declaration_consumer_type(d), *current = NULL;
    struct consumer_rename r = {.plan = plan, .d = d};
    enum status status = consumer_rename_find(&r, diag);
    const struct text table = saga_table_of(&r.row, names);

    if (status == STATUS_OK && r.former == NULL && r.successor != NULL)
        status = consumer_rename_successor(plan->app, plan->script, d, &r.arena,
                                           &current, diag);
    if (status == STATUS_OK && current != NULL)
        plan_add(plan, CHANGE_NO_RENAME, d->name,
                 "%s:%d: %s '%s' was renamed to '%s'; use the newer scripts, "
                 "or set renamed_from = \"%s\" to go back to this name",
                 d->file, d->line, kind, d->name, current, current);
    else if (r.missed != NULL)
        plan_add(plan, CHANGE_NO_RENAME, d->name,
                 "%s:%d: %s '%s' has already started, so it cannot continue "
                 "the work of '%s'; remove renamed_from, or run `moontide "
                 "unsubscribe %s` to keep the progress of the new name",
                 d->file, d->line, kind, d->name, r.missed, r.missed);
    else if (r.former != NULL && d->kind == DECLARATION_SAGA &&
             !text_equal(table, text_of(names_saga_table(names, d->name))))
        plan_add(
            plan, CHANGE_NO_RENAME, d->name,
            "%s:%d: saga '%s' cannot be renamed to '%s', because "
            "schema.sagas gives the new name another table than " TEXT_FORMAT,
            d->file, d->line, r.former, d->name, TEXT_ARGS(table));
    else if (r.former != NULL)
        plan_add(plan, CHANGE_RENAMED, d->name,
                 "%s:%d: %s '%s' continues the work of '%s'", d->file, d->line,
                 kind, d->name, r.former);
    *stored = r.former != NULL ? r.former : d->name;
    arena_free(&r.arena);
    return status;
}
