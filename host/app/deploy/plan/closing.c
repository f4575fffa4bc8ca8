#include "app/deploy/plan/closing.h"

#include "app/archived_reads.h"
#include "app/deploy/plan/plan.h"

enum status closing_inspect_archives(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    struct archived_streams archived = archived_reads_of(plan->app,
                                                         &plan->arena);
    enum status status = archived_streams_read(&archived, diag);

    if (status != STATUS_OK || archived.through == 0)
        return status;
    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++)
        if (!d->starts_now && !d->passes_gaps &&
            plan_has(plan, CHANGE_ADDED, d->name))
            status = plan_take(plan, CHANGE_ARCHIVED, d->name,
                               archived_reads_check(plan->app, d, NULL, 0,
                                                    "start at the beginning",
                                                    diag),
                               diag);
    return status == STATUS_OK
               ? archived_reads_check_tags(plan->app, plan->script, diag)
               : status;
}
