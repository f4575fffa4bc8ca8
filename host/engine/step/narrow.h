/*
 * Narrow -- while messages keep arriving, a page locks and writes only the
 * checkpoints of the partitions that its messages go to.
 */
#ifndef HOST_ENGINE_STEP_NARROW_H
#define HOST_ENGINE_STEP_NARROW_H

#include "engine/core/poll.h"

/** Removes the partitions for which the consumer's page has no message, if they
 * may lag. This can remove all of them. It may call the key function. */
void narrow_poll(struct consumer *consumer, struct poll *poll);

/** Whether a removed partition is still unwritten. */
bool narrow_lags(const struct consumer *consumer);

#endif
