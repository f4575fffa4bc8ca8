/*
 * Plan consumer -- the findings about each declared consumer. Part of
 * app/deploy/plan/plan.h.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_CONSUMER_H
#define HOST_APP_DEPLOY_PLAN_PLAN_CONSUMER_H

#include "app/deploy/plan/plan.h"

enum status plan_consumers(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
