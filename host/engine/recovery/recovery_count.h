/*
 * Recovery count -- counts one message's attempt before it is made
 * (engine/recovery/recovery.h), in a new row or in the row of an earlier
 * failure. The row survives if the attempt crashes the process.
 * consumer->recovery.counted identifies it, and recovery.c deletes it.
 */
#ifndef HOST_ENGINE_RECOVERY_RECOVERY_COUNT_H
#define HOST_ENGINE_RECOVERY_RECOVERY_COUNT_H

#include "engine/core/consumer.h"
#include "engine/core/poll.h"
#include "engine/core/recorded.h"

/** Whether the page will call a handler for the message. It will not if the
 * message must wait, already has a row, or yields no unit. */
bool recovery_count_tries(struct consumer *consumer,
                          const struct message *message,
                          const struct recorded *recorded);

/** Whether the row is the unchanged count of the current attempt. */
bool recovery_count_is_own(const struct consumer *consumer,
                           const struct undelivered_recorded *row);

/** Queues the count of a message's first attempt. */
enum status recovery_count_queue(struct consumer *consumer,
                                 const struct poll *poll,
                                 const struct message *message,
                                 struct diag *diag) MUST_CHECK;

/** Call it after the count from recovery_count_queue has committed. Remembers
 * that count as the current attempt. */
void recovery_count_keep(struct consumer *consumer, const struct poll *poll,
                         const struct message *message);

/** Queues, commits and remembers the count of a message's first attempt. */
enum status recovery_count_message(struct consumer *consumer,
                                   const struct poll *poll,
                                   const struct message *message,
                                   struct diag *diag) MUST_CHECK;

/* The following functions are for retries (engine/recovery/recovery_retry.h).
 */

/** Sets row->counted if this process has counted the coming attempt. */
void recovery_count_flag(const struct consumer *consumer,
                         struct undelivered_row *row);

/** Queues the count of the row's next attempt. The caller commits. */
enum status recovery_count_row(struct consumer *consumer,
                               const struct undelivered_row *row,
                               struct diag *diag) MUST_CHECK;

/** Queues the reverse of recovery_count_row for those of `rows` whose attempt
 * has not finished. The caller commits. */
enum status recovery_count_undo_row(struct consumer *consumer,
                                    const struct undelivered_recorded *rows,
                                    size_t count, struct diag *diag) MUST_CHECK;

#endif
