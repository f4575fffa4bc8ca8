/*
 * Plan aggregates -- finds the aggregates and `apply` functions that the
 * scripts have lost, and whether stored events need them.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_AGGREGATES_H
#define HOST_APP_DEPLOY_PLAN_PLAN_AGGREGATES_H

#include "app/deploy/plan/plan.h"

/** Adds its findings. No transaction may be open. */
enum status plan_aggregates(struct plan *plan, struct diag *diag) MUST_CHECK;

/** Only the part that finds lost `apply` functions. */
enum status plan_aggregates_lost(struct plan *plan,
                                 struct diag *diag) MUST_CHECK;

#endif
