/*
 * Fire schedule -- decides when a saga polls for due deadlines and fires them.
 *
 * The next due time is kept in memory. It comes from the last poll and from the
 * deadlines that this process has set. New leases cause a poll, and the host
 * reports an operator's changes with fire_set_next.
 */
#ifndef HOST_ENGINE_STEP_FIRE_SCHEDULE_H
#define HOST_ENGINE_STEP_FIRE_SCHEDULE_H

#include "engine/core/consumer.h"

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

/** Whether fire_allow permits a deadline that is due at `due_at`. */
bool fire_is_allowed(const struct consumer *consumer, int64_t due_at);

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

/** Delays the next poll after an empty one that started at `began`. */
void fire_found_none(struct consumer *consumer, int64_t began);

#endif
