/*
 * Plan former -- finds the release that the scripts would replace, and checks
 * that both belong to one application.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_FORMER_H
#define HOST_APP_DEPLOY_PLAN_PLAN_FORMER_H

#include "app/deploy/plan/plan.h"

/** A preview loads plan->former here. No transaction may be open. */
enum status plan_former(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
