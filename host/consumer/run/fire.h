/*
 * Fire -- fires a saga's due deadlines in batches. Each deadline is a unit of
 * the same transaction that pages use (consumer/batch/transaction.h), so a
 * saga's events and deadlines have one writer.
 *
 * The next due time is kept in memory. It comes from the last poll and from the
 * deadlines that this process has set. New leases cause a poll, and the host
 * reports an operator's changes with fire_set_next.
 */
#ifndef HOST_CONSUMER_RUN_FIRE_H
#define HOST_CONSUMER_RUN_FIRE_H

#include "consumer/core/consumer.h"

/** Whether the consumer fires deadlines. With several sources, only the
 * consumer of the first source fires them. */
static inline bool fire_can(const struct consumer *consumer)
{
    return consumer->applier.ops->earliest != NULL &&
           consumer->sources.first == NULL;
}

/** Makes the next step poll: after a start, a change of leases or a
 * reconnect. */
void fire_poll_now(struct consumer *consumer);

/** Treats due deadlines as suspect, after a takeover from an expired
 * instance. */
void fire_begin_recovery(struct consumer *consumer);

/** Call it after each step. Schedules the deadlines that the applier has
 * set. */
void fire_note(struct consumer *consumer);

/** Schedules a poll at `due_at` (deadline_clock), unless one comes earlier. */
void fire_set_next(struct consumer *consumer, int64_t due_at);

/** From now on, only deadlines that are due by `until` fire. This limit can
 * only increase. The high-water marks must include the messages that precede
 * those deadlines. */
void fire_allow(struct consumer *consumer, int64_t until);

/** Whether a due deadline waits for fire_allow. */
bool fire_is_held(const struct consumer *consumer);

/** Microseconds until the next deadline is due; 0 or less if one is due now.
 * INT64_MAX if no deadline is known or the deadline waits for fire_allow. */
int64_t fire_left(const struct consumer *consumer);

/**
 * Whether this step may fire. A deadline must be due, and the messages that
 * existed when it was found due must be applied. A reply that arrived while the
 * host was down therefore precedes its timeout. *waits is set while the
 * deadline waits briefly for the mark.
 */
bool fire_may(struct consumer *consumer, const struct high_water_mark *mark,
              bool *waits);

/** Fires one batch. *worked is false if nothing was due. Statuses as
 * step_consumer. */
enum status fire_due(struct consumer *consumer, bool *worked,
                     struct diag *diag) MUST_CHECK;

/** Before a stop: undoes the count of an attempt that will not be made. */
enum status fire_end(struct consumer *consumer, struct diag *diag) MUST_CHECK;

#endif
