/*
 * Plan outboxes -- the findings about the outbox tables of other programs.
 */
#ifndef HOST_DEPLOY_PLAN_OUTBOXES_H
#define HOST_DEPLOY_PLAN_OUTBOXES_H

#include "deploy/plan.h"

enum status plan_outboxes(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
