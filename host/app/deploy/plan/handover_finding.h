/*
 * Handover finding -- reports the moves of app/deploy/facts/moves.h, and the
 * dead letters that they cause.
 */
#ifndef HOST_APP_DEPLOY_PLAN_HANDOVER_FINDING_H
#define HOST_APP_DEPLOY_PLAN_HANDOVER_FINDING_H

#include "app/deploy/plan/plan.h"

enum status handover_inspect(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
