/*
 * Shared transaction -- chooses the consumers that apply the newest messages of
 * one topic as a group (engine/step/group.h). A member may leave the
 * checkpoints of idle partitions unwritten (engine/step/narrow.h).
 */
#ifndef HOST_ENGINE_STEP_SHARED_H
#define HOST_ENGINE_STEP_SHARED_H

#include "engine/step/group.h"

/** The caller sets the first three fields and zeroes the remaining fields. */
struct shared {
    const struct high_water_mark *mark;
    bool busy;  /* the worker has applied other new messages a moment ago */
    bool quiet; /* no message is new; write the checkpoints that were left
                   behind */

    struct group_member *members;
    size_t count;
};

/** Whether the consumer has checkpoints to write, even without a new message.
 */
bool shared_wants_save(const struct shared *shared, struct consumer *consumer);

/** Makes the consumer a member if it has work that it can share, and reads its
 * page. No commit may be pending. Errors are left for the consumer's own step
 * to report. */
void shared_offer(struct shared *shared, struct consumer *consumer);

/** Runs the transactions and frees the members. Sets *applied if it has
 * committed messages. Returns only errors of the connection; after LOST, the
 * result of the commit is unknown. */
enum status shared_run(struct shared *shared, bool *applied,
                       struct diag *diag) MUST_CHECK;

#endif
