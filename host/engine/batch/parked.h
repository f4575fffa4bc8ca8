/*
 * Parked -- gives the parked messages of an alias to the key that acquires it.
 *
 * They must be applied before any later message, because their handlers can
 * acquire and release aliases too. The acquiring batch therefore applies them
 * between its own units. If it cannot, it ends there and leaves them as due
 * rows of the key, which engine/batch/drain.h puts before all other work. Both
 * ways have the same result, and only the second records a failure.
 */
#ifndef HOST_ENGINE_BATCH_PARKED_H
#define HOST_ENGINE_BATCH_PARKED_H

#include "engine/core/consumer.h"

/** These enclose the units of a batch. parked_end updates the batch's
 * entries. */
void parked_begin(struct consumer *consumer);
void parked_end(struct consumer *consumer);

/** Queues the parked messages of the aliases that `unit` has just acquired. */
enum status parked_acquire(struct consumer *consumer, const struct unit *unit,
                           struct diag *diag) MUST_CHECK;
/** Queues the message of a retried unit that has a new key. The batch's last
 * entry must be its new row. */
void parked_add_moved(struct consumer *consumer, const struct unit *unit);

/** The position of the alias's last parked message in this source, or 0. */
enum status parked_last(struct consumer *consumer, struct text alias,
                        int64_t *position, struct diag *diag) MUST_CHECK;
/** Whether the batch has applied this source's message at `position`. */
bool parked_was_applied(const struct consumer *consumer, int64_t position);

/** Notes that the retried unit becomes a dead letter that blocks no key. Its
 * stored row shows that only after the batch. */
void parked_add_dead(struct consumer *consumer, const struct unit *unit);
bool parked_is_dead(const struct consumer *consumer, int64_t position);

/** Whether an acquisition has taken the parked row of a retried unit. */
bool parked_is_taken(const struct consumer *consumer, const struct unit *unit);
/** Keeps acquisitions from taking the unit's row, which the batch deletes. */
void parked_take(struct consumer *consumer, const struct unit *unit);

/** Whether a queued message must be applied before those after `position`. */
bool parked_is_due(struct consumer *consumer, int64_t position);
/** Returns that message as a unit, which lives as long as the batch. *unit is
 * NULL if the message must be left to a retry. */
enum status parked_read(struct consumer *consumer, struct unit **unit,
                        struct diag *diag) MUST_CHECK;
/** Call one of these for that unit: it was applied, or alias_resolve has given
 * it another key. */
enum status parked_applied(struct consumer *consumer,
                           struct diag *diag) MUST_CHECK;
void parked_redirect(struct consumer *consumer, enum alias_owner owner);

/** Drops the queued messages that have lost their owner and can be ignored. */
enum status parked_ignore(struct consumer *consumer,
                          struct diag *diag) MUST_CHECK;

/** Queues the changes of stored rows. Call it after the batch's other changes
 * of undelivered rows. */
enum status parked_record(struct consumer *consumer,
                          struct diag *diag) MUST_CHECK;

#endif
