#include "app/deploy/plan/plan_first_names.h"

#include "app/first_names.h"

static enum status check_distinct(const struct first_name *list, size_t count,
                                  struct diag *diag)
{
    for (const struct first_name *a = list; a < list + count; a++)
        for (const struct first_name *b = list; b < a; b++)
            if (a->kind == b->kind && strcmp(a->stored, b->stored) == 0)
                return diag_set(
                    diag, STATUS_CONFIG,
                    "%s:%d: %s '%s' would share its rows with '%s' (%s:%d), "
                    "because a rename keeps the first name, '%s', in the "
                    "database; give the new %s another name",
                    a->file, a->line, first_name_word(a->kind), a->name,
                    b->name, b->file, b->line, a->stored,
                    first_name_word(a->kind));
    return STATUS_OK;
}

static enum status inspect_rename(struct plan *plan, const struct first_name *n,
                                  struct diag *diag)
{
    const char *former = NULL;
    bool is_recorded = false;
    enum status status = first_names_former(plan->app, &plan->state, n, &former,
                                            &is_recorded, &plan->arena, diag);

    if (status != STATUS_OK || former == NULL)
        return status;
    if (strcmp(former, n->stored) != 0)
        plan_add(plan, CHANGE_NO_RENAME, n->name,
                 "%s:%d: %s '%s' cannot continue the work of '%s', because it "
                 "has already worked under its own name; remove renamed_from, "
                 "or use a third name",
                 n->file, n->line, first_name_word(n->kind), n->name, former);
    else if (!is_recorded)
        plan_add(plan, CHANGE_RENAMED, n->name,
                 "%s:%d: %s '%s' continues the work of '%s'", n->file, n->line,
                 first_name_word(n->kind), n->name, former);
    return STATUS_OK;
}

enum status plan_first_names(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct first_name *list = script_first_names(plan->script, &count);
    enum status status = check_distinct(list, count, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = inspect_rename(plan, &list[i], diag);
    return status;
}
