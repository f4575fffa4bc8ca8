/*
 * Transfer -- hands single events over where no checkpoint fits both consumers.
 *
 * Invariant: the taker applies each moved event that the giver has not applied,
 * and no other. For example, the taker stands at 5, and the giver has applied 6
 * but not 4. Event 4 becomes a waiting message of the taker, and 6 a skip.
 * Each key of an event is judged separately.
 *
 * An event becomes a dead letter if the giver is paused, or if only a key
 * function of other scripts could determine whether it was applied.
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
