/*
 * Blocked -- keeps a consumer that waits for a lock from delaying the other
 * work of its worker. The first wait is just long enough for another worker's
 * batch. After a lock timeout or a failed shared transaction, the consumer
 * waits only briefly until it commits, and rests between its tries.
 */
#ifndef HOST_ENGINE_BATCH_BLOCKED_H
#define HOST_ENGINE_BATCH_BLOCKED_H

#include "engine/core/consumer.h"

/** The lock wait for the consumer's next transaction. */
enum db_wait blocked_wait(const struct consumer *consumer);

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
