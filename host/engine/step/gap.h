/*
 * Gap -- messages that were deleted from a topic before the consumer read them.
 * Only the topic's start reveals a gap, because holes between positions are
 * normal.
 */
#ifndef HOST_ENGINE_STEP_GAP_H
#define HOST_ENGINE_STEP_GAP_H

#include "engine/core/consumer.h"

/** Whether a leased partition is below `start`, up to which the topic was
 * deleted. */
bool gap_is_met(const struct consumer *consumer, int64_t start);

/** Halts the consumer with MISSING_HISTORY. If the declaration allows gaps,
 * instead continues after the gap and sets `incomplete_through` in every
 * checkpoint. Uses one transaction, and logs the result. */
enum status gap_handle(struct consumer *consumer, int64_t start,
                       struct diag *diag) MUST_CHECK;

#endif
