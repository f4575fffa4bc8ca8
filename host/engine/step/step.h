/*
 * Step -- one turn of a consumer. It chooses retries, deadlines or a page.
 */
#ifndef HOST_ENGINE_STEP_STEP_H
#define HOST_ENGINE_STEP_STEP_H

#include "engine/core/consumer.h"

/** Checks the declaration again if the consumer was resumed, rebuilt or taken
 * over since the last check. step_consumer does the same. Statuses as
 * step_consumer. */
enum status step_check(struct consumer *consumer, struct diag *diag) MUST_CHECK;

/**
 * Applies at most one batch: retries, deadlines, or a page up to mark->mark.
 * *worked is false if there was nothing to do, or the consumer is paused or
 * halted.
 *
 * After CONFLICT, the caller backs off. After FENCED, it calls
 * checkpoint_cache_reload. After LOST, it reconnects and does the same.
 */
enum status step_consumer(struct consumer *consumer,
                          const struct high_water_mark *mark, bool *worked,
                          struct diag *diag) MUST_CHECK;

#endif
