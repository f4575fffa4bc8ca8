/*
 * Alias -- delivers messages that name their key indirectly, such as events
 * that find a saga by an association. The key function gives an alias, and the
 * applier resolves it just before the unit runs, so that the unit sees the
 * claims of earlier units in its batch. Only one process may run such a
 * consumer.
 *
 * A message whose alias has no owner is parked: it becomes a dead letter that
 * blocks the alias. The transaction that claims the alias moves those rows to
 * the claiming key, where they are retried in position order.
 */
#ifndef HOST_CONSUMER_BATCH_ALIAS_H
#define HOST_CONSUMER_BATCH_ALIAS_H

#include "consumer/core/consumer.h"

/** Whether the consumer's applier resolves aliases. */
static inline bool alias_is_used(const struct consumer *consumer)
{
    return consumer->applier.ops->resolve != NULL;
}

/** Sets the alias of each unit, before the applier loads them. `stored` says
 * that the units come from undelivered rows, whose keys may be outdated. */
void alias_begin(struct consumer *consumer, bool stored);

/** Replaces the unit's key with the alias's owner, or else with the alias.
 * Call it after the applier's begin. */
enum alias_owner alias_resolve(struct consumer *consumer, struct unit *unit);

/** Decides on a unit whose alias has no owner. Sets *parks and *failure, unless
 * the message can be ignored. A message is not ignored while an earlier
 * undelivered message could still claim its alias. */
enum status alias_park(struct consumer *consumer, const struct unit *unit,
                       enum alias_owner owner, bool *parks,
                       struct failure *failure, struct diag *diag) MUST_CHECK;
/** Whether alias_park produced this failure. */
bool alias_is_parking(const struct failure *failure);

/** Call it after a unit was applied. If the unit claimed an alias that has
 * parked messages, its key is blocked until they have been applied. */
void alias_note_claims(struct consumer *consumer, const struct unit *unit);

/** Moves the parked messages of the batch's claims. Call it after the batch's
 * own undelivered rows have been queued. */
enum status alias_record(struct consumer *consumer,
                         struct diag *diag) MUST_CHECK;

/** Makes the parked messages due that no undelivered message can claim any
 * more. Call it in the transaction that reads the due rows. */
enum status alias_release(struct consumer *consumer,
                          struct diag *diag) MUST_CHECK;

#endif
