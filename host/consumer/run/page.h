/*
 * Page -- applies one page of messages, in position order, together with its
 * checkpoints. It chooses the recovery path, the pipelined path
 * (consumer/batch/pending_commit.h) or the locked path
 * (consumer/batch/transaction.h).
 */
#ifndef HOST_CONSUMER_RUN_PAGE_H
#define HOST_CONSUMER_RUN_PAGE_H

#include "consumer/core/poll.h"

/** Applies consumer->page for the partitions of `poll`. Also returns OK if the
 * consumer turns out to be paused or halted. Other statuses as
 * transaction_run. */
enum status page_apply(struct consumer *consumer, const struct poll *poll,
                       struct diag *diag) MUST_CHECK;

#endif
