#include "app/deploy/apply/remedy.h"

#include "app/deploy/plan/plan.h"
#include "base/backoff.h"

/* The rebuild has its own checks of the table, and resets the checkpoints. */
static bool is_settled(const struct remedy *remedy, const struct finding *f)
{
    return remedy->rebuilds != NULL && f->name != NULL &&
           strcmp(f->name, remedy->rebuilds) == 0 &&
           (f->change == CHANGE_TABLE || f->change == CHANGE_KEY ||
            f->change == CHANGE_NO_REBUILD || f->change == CHANGE_OLD_ROWS ||
            f->change == CHANGE_RETRACTIONS || f->change == CHANGE_ARCHIVED);
}

enum status remedy_check(const struct remedy *remedy,
                         const struct deployment *deployment, struct diag *diag)
{
    struct plan plan = {.app = deployment->app,
                        .script = deployment->script,
                        .occasion = PLAN_DEPLOY,
                        .accepts = deployment->accepts,
                        .former = deployment->previous,
                        .unloaded = &deployment->unloaded};
    enum status status = plan_make(&plan, diag);

    for (size_t i = 0; i < plan.count; i++)
        if (is_settled(remedy, &plan.findings[i]))
            plan.findings[i].verdict = VERDICT_REBUILD;
    if (status == STATUS_OK)
        status = plan_refusal(&plan, diag);
    plan_free(&plan);
    return status;
}

enum status remedy_apply(struct remedy *remedy, struct deployment *deployment,
                         struct diag *diag)
{
    enum status status = remedy_check(remedy, deployment, diag);

    if (status == STATUS_OK)
        status = deployment_begin(deployment, diag);
    if (status != STATUS_OK)
        return status;
    status = remedy->run(remedy->arg, diag);
    remedy->done = status == STATUS_OK;
    if (!backoff_helps(status))
        return status;
    remedy->failure = status;
    return diag->status = STATUS_FAILED;
}
