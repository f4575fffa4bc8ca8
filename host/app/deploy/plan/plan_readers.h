/*
 * Plan readers -- names the consumers that act again because the deployment
 * rebuilds a projection.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_READERS_H
#define HOST_APP_DEPLOY_PLAN_PLAN_READERS_H

#include "app/deploy/plan/plan.h"

/** An inspection that must follow plan_consumers. */
enum status plan_readers(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
