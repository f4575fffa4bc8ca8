/*
 * Plan of values -- the changes after which decisions and aggregates would no
 * longer recognize a value in a stored event.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_VALUES_H
#define HOST_APP_DEPLOY_PLAN_PLAN_VALUES_H

#include "app/deploy/plan/plan.h"

/** Adds the findings. Only reads, in transactions of its own. */
enum status plan_values(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
