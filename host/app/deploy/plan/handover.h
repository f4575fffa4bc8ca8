/*
 * Handover -- lets a consumer take a moved event type
 * (app/deploy/facts/moves.h) exactly where the other consumer stopped, or
 * objects to the deployment.
 */
#ifndef HOST_APP_DEPLOY_PLAN_HANDOVER_H
#define HOST_APP_DEPLOY_PLAN_HANDOVER_H

#include "app/deploy/apply/claim.h"
#include "app/deploy/plan/plan.h"

/** Adds a finding for each consumer that takes a type. */
enum status handover_inspect(struct plan *plan, struct diag *diag) MUST_CHECK;

/** After claims_take, in its transaction: moves the takers' checkpoints, and
 * fences both sides. If an obstacle has arisen since the plan, a start gets
 * CONFLICT and a reload REFUSED. */
enum status handover_apply(const struct claims *claims,
                           const struct moves *moves,
                           struct diag *diag) MUST_CHECK;

#endif
