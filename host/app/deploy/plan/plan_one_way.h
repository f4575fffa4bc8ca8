/*
 * Plan one-way -- notes the changes that let new scripts write data which the
 * deployed ones cannot read. It also objects to undoing an event type's
 * revision. The other rollbacks have their own inspections.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_ONE_WAY_H
#define HOST_APP_DEPLOY_PLAN_PLAN_ONE_WAY_H

#include "app/deploy/plan/plan.h"

/** Adds its findings. No transaction may be open. */
enum status plan_one_way(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
