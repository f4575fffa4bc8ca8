/*
 * Transfer -- hands single events over where no checkpoint fits both consumers.
 */
#ifndef HOST_APP_DEPLOY_APPLY_TRANSFER_H
#define HOST_APP_DEPLOY_APPLY_TRANSFER_H

#include "app/deploy/plan/handover.h"

/** Call it under the locks of both consumers, once the taker is registered as
 * `consumer_id`. It also copies the giver's undelivered messages. */
enum status transfer_events(struct script *script, const struct taker *taker,
                            const struct handover *handover,
                            const char *consumer_id,
                            struct diag *diag) MUST_CHECK;

/** Deletes the undelivered messages that were copied to the taker. */
enum status transfer_finish(const struct taker *taker,
                            struct diag *diag) MUST_CHECK;

#endif
