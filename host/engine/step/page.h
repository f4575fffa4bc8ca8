/*
 * Page -- applies one page of messages, in position order, together with its
 * checkpoints. It chooses the recovery path, the pipelined path
 * (engine/batch/pending_commit.h) or the locked path
 * (engine/batch/transaction.h).
 */
#ifndef HOST_ENGINE_STEP_PAGE_H
#define HOST_ENGINE_STEP_PAGE_H

#include "engine/core/poll.h"

/** Applies consumer->page for the partitions of `poll`. Also returns OK if the
 * consumer turns out to be paused or halted. Other statuses as
 * transaction_run. */
enum status page_apply(struct consumer *consumer, const struct poll *poll,
                       struct diag *diag) MUST_CHECK;

/** Updates memory after the known commit of the page, which has advanced the
 * partitions of `poll` to `through`. */
void page_committed(struct consumer *consumer, const struct poll *poll,
                    int64_t through);

/** Frees the batch's memory. A worker's consumers take turns, so together they
 * need the memory of only one batch. */
void page_trim(struct consumer *consumer);

/* The next two functions apply a page in a shared transaction
 * (engine/step/shared.h). CONFLICT: the page cannot be applied as a whole. */

/** Finds the page's units, without using the database. */
enum status page_share_begin(struct consumer *consumer, const struct poll *poll,
                             struct diag *diag) MUST_CHECK;

/** Runs the handlers, and queues their writes and the rows of failed messages.
 */
enum status page_share_apply(struct consumer *consumer, const struct poll *poll,
                             struct diag *diag) MUST_CHECK;

#endif
