#include "app/deploy/plan/listener_tables.h"

#include "app/deploy/facts/table_change.h"
#include "store/schema/table_definition.h"

static bool has_new_file(const struct plan *plan, const struct manifest *next,
                         const struct declaration *d)
{
    const char *was = manifest_get(&plan->previous, d->name, MANIFEST_FILE);

    return d->tables_file != NULL &&
           (was == NULL ||
            strcmp(was, manifest_get(next, d->name, MANIFEST_FILE)) != 0);
}

enum status listener_tables_each(struct plan *plan, listener_tables_fn check,
                                 struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    const struct event_types *typed = script_event_types(plan->script);
    const struct manifest next = manifest_describe(plan->script, &plan->arena);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count + typed->nlisteners;
         i++) {
        const struct declaration *d = i < count ? &list[i]
                                                : &typed->listeners[i - count];

        if (declaration_is_projection(d) || !has_new_file(plan, &next, d) ||
            plan_has(plan, CHANGE_LISTENER_TABLE, d->name))
            continue;
        status = check(plan->app, d, diag);
        if (status == STATUS_REFUSED) {
            diag_wrap(diag,
                      "%s:%d: listener '%s' could fail, because the database "
                      "does not match %s",
                      d->file, d->line, d->name, d->tables_file);
            diag_append(diag, "; change the database first, or continue with "
                              "`moontide deploy --accept`");
        }
        status = plan_take(plan, CHANGE_LISTENER_TABLE, d->name, status, diag);
    }
    return status;
}

static enum status check_names(struct application *app,
                               const struct declaration *d, struct diag *diag)
{
    struct text missing = TEXT_NONE;
    enum status status = table_definition_check(app->db, d->tables_sql, false,
                                                diag);

    if (status == STATUS_OK && !app->settings->schema_create)
        status = table_change_find_missing(app->db, d, &missing, diag);
    if (missing.data == NULL)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "table %.*s is missing, and schema.create is off",
                    TEXT_ARGS(missing));
}

enum status listener_tables_inspect(struct plan *plan, struct diag *diag)
{
    return listener_tables_each(plan, check_names, diag);
}
