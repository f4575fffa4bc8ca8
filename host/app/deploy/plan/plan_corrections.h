/*
 * Plan corrections -- warns of corrections that have no effect, because their
 * event does not exist or has another type.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_CORRECTIONS_H
#define HOST_APP_DEPLOY_PLAN_PLAN_CORRECTIONS_H

#include "app/deploy/plan/plan.h"

/** Adds the findings. Only reads, outside a transaction. */
enum status plan_corrections(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
