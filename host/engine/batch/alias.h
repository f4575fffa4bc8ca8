/*
 * Alias -- delivers messages that name their key indirectly, such as events
 * that find a saga by an association. The key function gives an alias, and the
 * applier resolves it just before the unit runs, so that the unit sees the
 * acquisitions of earlier units in its batch. Only one process may run such a
 * consumer.
 *
 * A message whose alias has no owner is parked: it becomes a dead letter that
 * blocks the alias, until a key acquires it (engine/batch/parked.h).
 */
#ifndef HOST_ENGINE_BATCH_ALIAS_H
#define HOST_ENGINE_BATCH_ALIAS_H

#include "engine/core/consumer.h"

/** Whether the consumer's applier resolves aliases. */
static inline bool alias_is_used(const struct consumer *consumer)
{
    return consumer->applier.ops->resolve != NULL;
}

/** Returns the alias of a stored message, in `arena`. If the scripts no longer
 * give an alias to a parked message, the result is its ordinary key. */
struct text alias_of_stored(const struct consumer *consumer,
                            const struct unit *unit, struct arena *arena);

/** Sets the alias of each unit, before the applier loads them. `stored` says
 * that the units come from undelivered rows, whose keys may be outdated. */
void alias_begin(struct consumer *consumer, bool stored);

/** Replaces the unit's key with the alias's owner, or else with the alias.
 * Call it after the applier's begin. */
enum alias_owner alias_resolve(struct consumer *consumer, struct unit *unit);

/** Decides on a unit whose alias has no owner. Sets *parks and *failure, unless
 * the message can be ignored. A message is not ignored while an earlier
 * undelivered message or another source could still acquire its alias. */
enum status alias_park(struct consumer *consumer, const struct unit *unit,
                       enum alias_owner owner, bool *parks,
                       struct failure *failure, struct diag *diag) MUST_CHECK;
/** Whether alias_park produced this failure. */
bool alias_is_parking(const struct failure *failure);

/** Makes the parked messages due that no undelivered message can acquire any
 * more, and sets *any. Call it in a batch of retries that has no due row. */
enum status alias_release(struct consumer *consumer, bool *any,
                          struct diag *diag) MUST_CHECK;

#endif
