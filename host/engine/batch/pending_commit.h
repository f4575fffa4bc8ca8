/*
 * Pending commit -- a batch whose COMMIT has been sent but not acknowledged.
 * While the database works, the host runs the handlers of the next page, for
 * the same or another consumer.
 *
 * Such a transaction is a group of one (engine/step/group.h), so it fails
 * unless memory was right about the checkpoints.
 *
 * Memory is ahead of the database until the reply arrives. After a failure,
 * memory is restored and the page is applied again on the locked path. The
 * batch may record waiting messages, but no new failure, because a failure is
 * logged only after a known commit.
 */
#ifndef HOST_ENGINE_BATCH_PENDING_COMMIT_H
#define HOST_ENGINE_BATCH_PENDING_COMMIT_H

#include "engine/core/consumer.h"
#include "engine/core/poll.h"

/** One per connection, initially zero. Only pending_commit.c writes the
 * fields. */
struct pending_commit {
    struct consumer *owner; /* NULL: no commit is pending */
    int64_t stored;         /* `checkpoints.stored` before the batch */
    int64_t after;          /* `checkpoints.reached` before the batch */
    size_t messages;        /* messages that the batch applies */
    int64_t handled;        /* see observe_page */
    size_t page;            /* number of messages in the batch's page */
    int64_t backlog;        /* positions left to read after the batch */
    int64_t sent;           /* commits so far */
};

/** Whether the page of `poll` may be applied without reading the checkpoints
 * first. */
bool pending_commit_allowed(const struct consumer *consumer,
                            const struct poll *poll);

/** Sends COMMIT without waiting, and advances the cached checkpoints. No other
 * commit may be pending. After an error, the transaction is over and the cache
 * is unchanged. */
enum status pending_commit_send(struct consumer *consumer,
                                const struct poll *poll, int64_t through,
                                struct diag *diag) MUST_CHECK;

/** Waits for the pending commit, if there is one. Sets *undone if it failed.
 * Its consumer will then apply the page again, and an overlapping transaction
 * must be rolled back. A status other than OK is a connection error. Only code
 * that relies on the consumer's cached checkpoints needs this function. */
enum status pending_commit_wait(struct pending_commit *pending_commit,
                                bool *undone, struct diag *diag) MUST_CHECK;

/** Whether the pending commit belongs to this consumer. */
bool pending_commit_is_of(const struct consumer *consumer);

#endif
