/*
 * Retry -- applies due undelivered messages, and the messages that wait behind
 * them, in position order and in one transaction.
 */
#ifndef HOST_ENGINE_STEP_RETRY_H
#define HOST_ENGINE_STEP_RETRY_H

#include "engine/core/consumer.h"

/** Retries one batch. *worked is false if nothing was due. Statuses as
 * step_consumer. */
enum status retry_due(struct consumer *consumer, bool *worked,
                      struct diag *diag) MUST_CHECK;

#endif
