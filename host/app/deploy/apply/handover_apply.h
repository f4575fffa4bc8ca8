/*
 * Handover apply -- writes the handovers of app/deploy/plan/handover.h.
 */
#ifndef HOST_APP_DEPLOY_APPLY_HANDOVER_APPLY_H
#define HOST_APP_DEPLOY_APPLY_HANDOVER_APPLY_H

#include "app/deploy/apply/activation.h"

/** After activations_apply, in its transaction: moves the takers' checkpoints,
 * and fences both sides. If an obstacle has arisen since the plan, a start gets
 * CONFLICT and a reload REFUSED. */
enum status handover_apply(const struct activations *activations,
                           const struct moves *moves,
                           struct diag *diag) MUST_CHECK;

#endif
