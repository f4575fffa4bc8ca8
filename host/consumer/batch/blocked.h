/*
 * Blocked -- keeps a consumer that waits for a lock from delaying the other
 * consumers of its worker. After a lock timeout or a failed shared transaction,
 * it waits only briefly for locks until it commits. If such a wait times out,
 * the consumer rests between its tries.
 */
#ifndef HOST_CONSUMER_BATCH_BLOCKED_H
#define HOST_CONSUMER_BATCH_BLOCKED_H

#include "consumer/core/consumer.h"

/** Makes the consumer's next lock waits brief if the error is a lock timeout.
 */
void blocked_suspect(struct consumer *consumer, enum status status,
                     const struct diag *why);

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
