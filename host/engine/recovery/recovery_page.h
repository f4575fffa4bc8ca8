/*
 * Recovery page -- counts a page as a whole before it is applied, after a first
 * crash (engine/recovery/recovery.h).
 *
 * Each partition of the page gets one undelivered row, for its first message,
 * with a failure count of 0. The row does not mean that the message failed. It
 * lies ahead of the checkpoint, and the transaction that passes it deletes it.
 *
 * A process that finds another's row knows that a second instance has died
 * there, and continues one message at a time.
 */
#ifndef HOST_ENGINE_RECOVERY_RECOVERY_PAGE_H
#define HOST_ENGINE_RECOVERY_RECOVERY_PAGE_H

#include "engine/core/poll.h"
#include "engine/core/recorded.h"

/** Whether the row is a page count ahead of the checkpoint of a polled
 * partition. */
bool recovery_page_is_row(const struct consumer *consumer,
                          const struct poll *poll,
                          const struct undelivered_recorded *row);

/** Counts consumer->page and commits, unless there is nothing new to count.
 * `recorded` must cover the page, and reach at least
 * `recovery.counted.page_through`. */
enum status recovery_page_count(struct consumer *consumer,
                                const struct poll *poll,
                                const struct recorded *recorded,
                                struct diag *diag) MUST_CHECK;

/** Removes the page counts of any process from `recorded`, and queues the
 * deletion of those in the polled partitions. */
enum status recovery_page_undo_count(struct consumer *consumer,
                                     const struct poll *poll,
                                     struct recorded *recorded,
                                     struct diag *diag) MUST_CHECK;

/** Call it after the deletion from recovery_page_undo_count has committed. */
void recovery_page_passed(struct consumer *consumer, const struct poll *poll);

/** Before a stop: deletes this process's counts of pages that it has not
 * applied. */
enum status recovery_page_end(struct consumer *consumer,
                              struct diag *diag) MUST_CHECK;

#endif
