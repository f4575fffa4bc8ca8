/*
 * Shared transaction -- applies the newest messages of one topic to several
 * projections, which then share one commit and two checkpoint statements.
 *
 * The members' handlers run in turn, each under its own name in the attempt
 * slot. A handler's failure is recorded for its member as usual. Any other
 * failure has no owner: all members are restored without using an attempt, and
 * their next steps repeat the pages in separate transactions.
 *
 * While messages keep arriving, a member writes only the checkpoints of the
 * partitions that had a message. Its other partitions advance in memory.
 */
#ifndef HOST_ENGINE_STEP_SHARED_H
#define HOST_ENGINE_STEP_SHARED_H

#include "engine/core/consumer.h"

struct shared_member;

/** The caller sets the first three fields and zeroes the remaining fields. */
struct shared {
    const struct high_water_mark *mark;
    bool busy;  /* the worker has applied other new messages a moment ago */
    bool quiet; /* no message is new; write the checkpoints that were left
                   behind */

    struct shared_member *members;
    size_t count;
};

/** Whether the consumer has checkpoints to write, even without a new message.
 */
bool shared_wants_save(const struct shared *shared,
                       const struct consumer *consumer);

/** Makes the consumer a member if it has work that it can share, and reads its
 * page. No commit may be pending. Errors are left for the consumer's own step
 * to report. */
void shared_offer(struct shared *shared, struct consumer *consumer);

/** Runs the transaction and frees the members. Sets *applied if it has
 * committed messages. Returns only errors of the connection; after LOST, the
 * result of the commit is unknown. */
enum status shared_run(struct shared *shared, bool *applied,
                       struct diag *diag) MUST_CHECK;

#endif
