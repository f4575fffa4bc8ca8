/*
 * Saga ids -- runs a saga's running and new `id` functions on stored events.
 *
 * An active saga is stranded if one of its events gets another id: after
 * "O-1" becomes "o-1", no reply finds it. An old event that gets no id proves
 * nothing, because the function may read a member that only new events have.
 */
#ifndef HOST_APP_DEPLOY_PLAN_SAGA_IDS_H
#define HOST_APP_DEPLOY_PLAN_SAGA_IDS_H

#include "app/deploy/plan/plan.h"

/** In the caller's transaction. `running` is `d` in plan->former. */
enum status saga_ids_inspect(struct plan *plan,
                             const struct declaration *running,
                             const struct declaration *d,
                             struct diag *diag) MUST_CHECK;

#endif
