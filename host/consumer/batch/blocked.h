/*
 * Blocked -- keeps a projection that waits for a lock from delaying the other
 * consumers of its worker. After a shared transaction has failed, each member
 * waits only briefly for locks until its next commit. A member that times out
 * rests between its tries.
 */
#ifndef HOST_CONSUMER_BATCH_BLOCKED_H
#define HOST_CONSUMER_BATCH_BLOCKED_H

#include "consumer/core/consumer.h"

/** Records a brief lock wait that timed out after `took_us`. Returns true when
 * such waits have spanned the usual lock timeout, which counts as one conflict.
 */
bool blocked_note(struct consumer *consumer, int64_t took_us,
                  const struct diag *why);

/** Ends the blocked state. Call it after a commit. */
void blocked_end(struct consumer *consumer);

/** Microseconds until the consumer may try again; 0 if it is not resting. */
int64_t blocked_left(const struct consumer *consumer);

#endif
