/*
 * Retry turn -- decides when a step retries undelivered messages
 * (engine/step/retry.h) instead of applying a page. Retries run when one is
 * due, and periodically. They take turns with pages, and are batched so that
 * pages get most of the time.
 */
#ifndef HOST_ENGINE_STEP_RETRY_TURN_H
#define HOST_ENGINE_STEP_RETRY_TURN_H

#include "engine/core/consumer.h"

/** Whether the next step should retry. */
bool retry_turn_comes(const struct consumer *consumer);

/** Whether a poll for retries is due, even if a page goes first. */
bool retry_turn_is_due(const struct consumer *consumer);

/** Whether messages wait for a retry that is not due yet. */
bool retry_turn_is_awaited(const struct consumer *consumer);

/** Makes the next step poll for retries. */
void retry_turn_now(struct consumer *consumer);

/** Retries one batch, or several suspect rows after a crash, and schedules the
 * next poll. *worked and statuses as retry_due. */
enum status retry_turn_take(struct consumer *consumer, bool *worked,
                            struct diag *diag) MUST_CHECK;

#endif
