#include "app/deploy/plan/plan_former.h"

#include "app/deploy/facts/script_version.h"
#include "app/release_load.h"
#include "base/backoff.h"

/* `dev` and a spec work on a database of their own, and may replace all of
 * their scripts. */
static bool is_private(const struct plan *plan)
{
    return plan->is_edit || plan->app->settings->inputs.in_spec;
}

/* An empty folder is usually a volume that was not mounted. */
static bool lacks_files(const struct plan *plan)
{
    size_t count, former = 0;

    (void)script_files(plan->script, &count);
    if (plan->former != NULL)
        (void)script_files(plan->former, &former);
    return count == 0 && former > 0;
}

static void check_names(struct plan *plan)
{
    const struct lineage *lineage = &plan->lineage;
    const struct lineage_clash clash = lineage_find_clash(
        lineage, &plan->previous, plan->script);

    if (clash.name != NULL)
        plan_add(plan, CHANGE_SHARED_NAME, clash.name,
                 "the application '%s' also declares '%s', and both would run "
                 "it; rename one of the two; if only the setting `application` "
                 "has changed, stop the former hosts, and run `moontide deploy "
                 "--accept`",
                 clash.application, clash.name);
    if (!is_private(plan) && !lineage->was_deployed &&
        !lineage_is_related(lineage, &plan->previous, plan->script))
        plan_add(plan, CHANGE_UNRELATED, NULL,
                 "these scripts share no declaration with the current release "
                 "%.*s, and would replace it on all hosts; if they are another "
                 "application, give them their own name in the setting "
                 "`application`; if you have renamed a declaration, set "
                 "renamed_from; to replace that release, run `moontide deploy "
                 "--accept`",
                 SCRIPT_VERSION_SHOWN, lineage->current);
}

enum status plan_former(struct plan *plan, struct diag *diag)
{
    const struct lineage *lineage = &plan->lineage;
    const struct diag *why = plan->unloaded;

    if (lineage->is_current) {
        plan->former = plan->script;
        return STATUS_OK;
    }
    check_names(plan);
    if (lineage->current[0] == '\0')
        return STATUS_OK;
    if (plan->former == NULL && why == NULL) {
        const enum status status = release_load_previous(
            plan->app, lineage->current, script_version(plan->script),
            &plan->loaded, diag);

        if (backoff_helps(status))
            return status;
        plan->former = plan->loaded;
        why = diag;
    }
    if (!is_private(plan) && !lineage->was_deployed && lacks_files(plan))
        plan_add(
            plan, CHANGE_UNRELATED, NULL,
            "the folder '%s' has no scripts, so all hosts would stop their "
            "work; restore the files, or run `moontide deploy --accept`",
            plan->app->settings->scripts);
    if (plan->former == NULL)
        plan_add(plan, CHANGE_FORMER, NULL,
                 "the current release %.*s does not load, so its key and id "
                 "functions cannot be compared with the new ones: %s; "
                 "fix that, or run `moontide deploy --accept`",
                 SCRIPT_VERSION_SHOWN, lineage->current, why->message);
    return STATUS_OK;
}
