/*
 * Transfer -- hands single events over where the checkpoints of a giver and a
 * taker differ.
 */
#ifndef HOST_APP_DEPLOY_APPLY_TRANSFER_H
#define HOST_APP_DEPLOY_APPLY_TRANSFER_H

#include "app/deploy/apply/deployment.h"
#include "app/deploy/facts/moves.h"

/** Call it under the locks of both consumers, once the taker has its final
 * checkpoints. It also copies the giver's undelivered messages. */
enum status transfer_events(const struct deployment *deployment,
                            const struct move *move,
                            struct diag *diag) MUST_CHECK;

/** Deletes the undelivered messages that were copied to the taker. */
enum status transfer_finish(struct application *app, const struct move *move,
                            struct diag *diag) MUST_CHECK;

#endif
