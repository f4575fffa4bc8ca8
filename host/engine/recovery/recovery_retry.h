/*
 * Recovery retry -- selects the undelivered rows that are retried alone, with
 * an attempt count in advance (engine/recovery/recovery.h). A row is suspect
 * if it was due at a crash, or has crashed a process before.
 */
#ifndef HOST_ENGINE_RECOVERY_RECOVERY_RETRY_H
#define HOST_ENGINE_RECOVERY_RECOVERY_RETRY_H

#include "engine/core/consumer.h"

/** Whether all due rows are suspect, because of a recent crash. */
bool recovery_retry_is_on(const struct consumer *consumer);

/** The number of due rows to read for a batch of `limit` rows. It is larger
 * while the row of a counted attempt may be among the later ones. */
size_t recovery_retry_reads(const struct consumer *consumer, size_t limit);

/** Whether to try a read of two rows first, because the batch takes only one
 * message. */
bool recovery_retry_peeks(const struct consumer *consumer);

/** Whether the first due row is all that such a batch needs. */
bool recovery_retry_suffices(const struct consumer *consumer,
                             struct undelivered_row *first);

/** Call it with the due rows; `whole` says that no others are due. Moves the
 * row whose attempt this process has counted to the front, because an earlier
 * row would displace its count. */
void recovery_retry_saw_due(struct consumer *consumer,
                            struct undelivered_row *rows, size_t count,
                            bool whole);

/** Cuts the rows before the first suspect one. If that is the first row, only
 * the rows of its message remain. Returns true if that message's attempt must
 * be counted first. */
bool recovery_retry_cut(const struct consumer *consumer,
                        struct undelivered_row *rows, size_t *count);

/** Whether a crash used the row's last attempt. The error policy has not been
 * applied to it yet. */
bool recovery_retry_is_spent(const struct consumer *consumer,
                             const struct undelivered_row *row);

/** Updates the recovery state after the commit of a retry. */
void recovery_retry_committed(struct consumer *consumer);

#endif
