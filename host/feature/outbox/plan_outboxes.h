/*
 * Plan outboxes -- the findings about the outbox tables of other programs.
 */
#ifndef HOST_FEATURE_OUTBOX_PLAN_OUTBOXES_H
#define HOST_FEATURE_OUTBOX_PLAN_OUTBOXES_H

#include "app/deploy/plan/plan.h"

enum status plan_outboxes(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
