/*
 * Plan late -- warns of the late successes that a removed step has got, or can
 * still get (app/deploy/facts/late_success.h).
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_LATE_H
#define HOST_APP_DEPLOY_PLAN_PLAN_LATE_H

#include "app/deploy/plan/plan.h"

enum status plan_late(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
