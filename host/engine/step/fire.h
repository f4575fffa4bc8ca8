/*
 * Fire -- fires a saga's due deadlines in batches. Each deadline is a unit of
 * the same transaction that pages use (engine/batch/transaction.h), so a
 * saga's events and deadlines have one writer.
 */
#ifndef HOST_ENGINE_STEP_FIRE_H
#define HOST_ENGINE_STEP_FIRE_H

#include "engine/core/consumer.h"

/** Fires one batch. *worked is false if nothing was due. Statuses as
 * step_consumer. */
enum status fire_due(struct consumer *consumer, bool *worked,
                     struct diag *diag) MUST_CHECK;

/** Before a stop: undoes the count of an attempt that will not be made. */
enum status fire_end(struct consumer *consumer, struct diag *diag) MUST_CHECK;

#endif
