/*
 * Group -- a transaction that applies the pages of one or more consumers of a
 * topic without reading their checkpoints first.
 *
 * A handler's failure or crash is recorded for its member as usual. After any
 * other failure, all members are restored without using an attempt, and must
 * repeat their pages on the locked path.
 */
#ifndef HOST_ENGINE_STEP_GROUP_H
#define HOST_ENGINE_STEP_GROUP_H

#include "engine/core/poll.h"

struct group_member {
    struct consumer *consumer;
    struct poll poll; /* the partitions whose checkpoints are written */
    bool applies;     /* false: it only writes checkpoints */
    bool apart;       /* it is its group's only member */
    int64_t saved_at; /* the caller's copy of checkpoints.saved_at */
    int64_t took_us;  /* result: the time of its handlers */
};

struct group {
    struct group_member *members;
    size_t count;
    int64_t position; /* the new checkpoint, unless `pipelined` */
    enum db_wait wait;
    /* The only member's page may end at any position, and its commit may stay
     * pending (engine/batch/pending_commit.h). */
    bool pipelined;

    /* Results; if one is set, nothing was applied. */
    bool repeat;   /* a page must be applied unit by unit */
    bool outdated; /* the previous pending commit failed; read the page again */
};

/** Runs the transaction, and updates the members that have applied a page.
 * CONFLICT also if a member needs a transaction of its own. After LOST, the
 * result of the commit is unknown. */
enum status group_run(struct group *group, struct diag *diag) MUST_CHECK;

#endif
