/*
 * Entries -- the undelivered and skipped messages that a batch records.
 */
#ifndef HOST_CONSUMER_BATCH_ENTRIES_H
#define HOST_CONSUMER_BATCH_ENTRIES_H

#include "consumer/core/consumer.h"

/** Adds a row that this transaction records as undelivered. */
void entries_add(struct consumer *consumer,
                 const struct undelivered_entry *entry);

/** Adds a unit that is recorded behind what holds its key. */
void entries_add_waiting(struct consumer *consumer, const struct unit *unit,
                         enum key_hold hold);

/** Adds a message that this transaction records as skipped. */
void entries_add_skip(struct consumer *consumer, const struct unit *unit,
                      bool every_key, const struct failure *failure);

/** Queues the entries and the skips of the batch, and the halt when one of
 * them, or the caller, asks for it. */
enum status entries_record(struct consumer *consumer, bool halt,
                           struct diag *diag) MUST_CHECK;

/** After the commit: counts and logs what became of the messages among the
 * entries that failed, and knows when they are tried again. */
void entries_report(struct consumer *consumer);

/** The same for one of them. */
void entries_report_one(struct consumer *consumer,
                        const struct undelivered_entry *entry);

/** Takes a failure into the memory of the batch. */
const struct failure *entries_keep_failure(struct consumer *consumer,
                                           const struct failure *failure);

/** Logs why a message could not be applied, and what follows from it. */
void entries_log_failure(const struct consumer *consumer,
                         const struct message *message, enum log_level level,
                         const struct failure *failure, const char *follows);

#endif
