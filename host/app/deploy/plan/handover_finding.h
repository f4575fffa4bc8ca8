/*
 * Handover finding -- reports each handover, or its obstacle and the remedies.
 */
#ifndef HOST_APP_DEPLOY_PLAN_HANDOVER_FINDING_H
#define HOST_APP_DEPLOY_PLAN_HANDOVER_FINDING_H

#include "app/deploy/plan/handover.h"
#include "app/deploy/plan/plan.h"

/** The finding's message. It lives in the arena of the moves. */
const char *handover_describe(const struct taker *taker);

/** Adds a finding for each consumer that takes a type. */
enum status handover_inspect(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
