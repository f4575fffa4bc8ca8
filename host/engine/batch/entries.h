/*
 * Entries -- the undelivered and skipped messages that a batch records.
 */
#ifndef HOST_ENGINE_BATCH_ENTRIES_H
#define HOST_ENGINE_BATCH_ENTRIES_H

#include "engine/core/consumer.h"

/** Adds an undelivered row to the batch. */
void entries_add(struct consumer *consumer,
                 const struct undelivered_entry *entry);

/** Adds a row for a unit that must wait because its key is blocked. */
void entries_add_waiting(struct consumer *consumer, const struct unit *unit,
                         enum key_hold hold);

/** Adds a skipped message to the batch. */
void entries_add_skip(struct consumer *consumer, const struct unit *unit,
                      bool every_key, const struct failure *failure);

/** Queues the batch's rows and skips. Also queues a halt if `halt` is set or a
 * row is HALTED. */
enum status entries_record(struct consumer *consumer, bool halt,
                           struct diag *diag) MUST_CHECK;

/** Queues a fence after rows were added to other workers' partitions. They
 * expect no new rows below their checkpoints, and would not notice a retry. */
enum status entries_fence_others(const struct consumer *consumer,
                                 struct diag *diag) MUST_CHECK;

/** After the commit: counts and logs the failures, and schedules their
 * retries. */
void entries_report(struct consumer *consumer);

/** After the commit: counts and logs one row's failure, and schedules its
 * retry. */
void entries_report_one(struct consumer *consumer,
                        const struct undelivered_entry *entry);

/** Copies a failure into the batch's arena. */
const struct failure *entries_keep_failure(struct consumer *consumer,
                                           const struct failure *failure);

/** Logs a failure. `follows` describes its consequence. */
void entries_log_failure(const struct consumer *consumer,
                         const struct message *message, enum log_level level,
                         const struct failure *failure, const char *follows);

#endif
