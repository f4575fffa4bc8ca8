/*
 * Step -- one turn of a consumer. It chooses retries, deadlines or a page.
 */
#ifndef HOST_CONSUMER_RUN_STEP_H
#define HOST_CONSUMER_RUN_STEP_H

#include "consumer/core/consumer.h"

/**
 * Whether it may go on by what this process has loaded, where somebody has let
 * it run or rebuilt it since that was last looked at. Statuses as
 * step_consumer, which does the same.
 */
enum status step_check(struct consumer *consumer, struct diag *diag) MUST_CHECK;

/**
 * Applies at most one batch up to mark->mark. A consumer that stands below
 * mark->start has missed history: it is halted, or goes on behind the gap and
 * is marked for that. *worked is false when there was
 * nothing to do (or it is paused or halted). CONFLICT and LOST leave it as
 * before the batch: the caller backs off, or reconnects and reloads.
 */
enum status step_consumer(struct consumer *consumer,
                          const struct high_water_mark *mark, bool *worked,
                          struct diag *diag) MUST_CHECK;

#endif
