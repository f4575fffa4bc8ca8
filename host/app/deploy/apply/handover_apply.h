/*
 * Handover apply -- writes the moves of app/deploy/facts/moves.h, in the
 * transaction of the switch.
 */
#ifndef HOST_APP_DEPLOY_APPLY_HANDOVER_APPLY_H
#define HOST_APP_DEPLOY_APPLY_HANDOVER_APPLY_H

#include "app/deploy/apply/activation.h"
#include "app/deploy/facts/moves.h"

/** Finds the moves, and locks the checkpoints of their consumers. Call it
 * before activations_apply, which replaces the manifest and may move
 * checkpoints. The result lives in `all`. */
enum status handover_lock(struct activations *all, struct moves *moves,
                          struct diag *diag) MUST_CHECK;

/** Call it after activations_apply. It positions the takers, stores the ranges,
 * and fences both sides. */
enum status handover_apply(const struct deployment *deployment,
                           struct moves *moves, struct diag *diag) MUST_CHECK;

#endif
