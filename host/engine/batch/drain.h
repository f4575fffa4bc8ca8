/*
 * Drain -- the order of work for a consumer with aliases. A message of one key
 * can change the key of any later message, so retries cannot take turns with
 * pages and deadlines. A drain first applies all due rows. It then ignores the
 * parked messages that no key can acquire any more.
 */
#ifndef HOST_ENGINE_BATCH_DRAIN_H
#define HOST_ENGINE_BATCH_DRAIN_H

#include "engine/core/consumer.h"

/** Call it when the source has new due rows. */
void drain_begin(struct consumer *consumer);
/** Call one of these after a batch of retries: it had rows, or it had none. */
void drain_continue(struct consumer *consumer);
void drain_end(struct consumer *consumer);

/** Whether retries must come next in this source, or in any source. */
bool drain_is_due(struct consumer *consumer);
bool drain_is_due_anywhere(struct consumer *consumer);

/** Returns the time up to which rows are due. It is constant during a drain,
 * so that failing messages cannot prolong the drain. */
int64_t drain_clock(struct consumer *consumer, int64_t now);

/** Sets *upto to a position such that the other sources have read all that was
 * written before its message. If it is below `wanted`, a drain becomes due when
 * they have read more. */
enum status drain_await_sources(struct consumer *consumer, int64_t wanted,
                                int64_t *upto, struct diag *diag) MUST_CHECK;
/** Whether such a wait has begun, and `position` is above its *upto. */
bool drain_awaits(const struct consumer *consumer, int64_t position);

#endif
