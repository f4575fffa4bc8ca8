/*
 * Fire schedule -- decides when a saga polls for due deadlines and fires them.
 * A reply that was stored by the due time precedes its timeout. A turn is one
 * round of catching up and then firing; see fire_schedule.c.
 *
 * The next due time is cached, so the host must report an operator's changes
 * with fire_set_next.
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

/** The same for a deadline that this process has set. That poll will not be
 * empty, so it is not delayed. */
void fire_expect(struct consumer *consumer, int64_t due_at);

/** From now on, only deadlines that are due by `until` fire. This limit can
 * only increase. The ends are read again, so the messages that are stored by
 * now precede those deadlines. */
void fire_allow(struct consumer *consumer, int64_t until);

/** Whether a due deadline waits for fire_allow. */
bool fire_is_held(const struct consumer *consumer);

/** Whether the host must read the end of this consumer's source, because a
 * deadline has become due since the last reading, or waits for the mark. */
bool fire_needs_end(struct consumer *source);
/** Whether the next turn is likely to use an end that is read now, because the
 * last one has just fired. */
bool fire_expects_end(struct consumer *source);
/** Reports that the end will come later: a thread has been asked for it, or the
 * source cannot be appended to. */
void fire_end_asked(struct consumer *source);
/** Reports that the source's mark has an end that was read at or after `at`
 * (deadline_clock). */
void fire_end_read(struct consumer *source, int64_t at);

/** Microseconds until the next deadline is due; 0 or less if one is due now.
 * INT64_MAX if no deadline is known, or if it waits for fire_allow, a mark or a
 * thread. */
int64_t fire_left(const struct consumer *consumer);

/** Microseconds for which a turn has waited for the mark of this consumer's
 * source, or -1 if none waits. */
int64_t fire_mark_wait(const struct consumer *source);

/** Whether this step may fire the deadlines up to consumer->fire.until. Begins
 * a turn if necessary. */
bool fire_may(struct consumer *consumer);

/** Ends the turn after an empty poll, and delays the next poll. `began` is its
 * consumer_time, and `polled_at` its deadline_clock. */
void fire_found_none(struct consumer *consumer, int64_t began,
                     int64_t polled_at);

#endif
