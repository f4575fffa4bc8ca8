/*
 * Checkpoint moves -- advances checkpoints of several consumers with two
 * statements, without reading them first. The first statement moves and locks
 * them. The second checks everything else that the host has assumed, and sees
 * what was committed while the first one waited.
 */
#ifndef HOST_ENGINE_ROWS_CHECKPOINT_MOVES_H
#define HOST_ENGINE_ROWS_CHECKPOINT_MOVES_H

#include "base/buffer.h"
#include "engine/rows/checkpoint.h"

/** One checkpoint, and what the host assumes about its consumer. */
struct checkpoint_move {
    const char *consumer_id;
    int partition;
    int64_t from;       /* the stored position, or CHECKPOINT_NONE */
    int64_t generation; /* of the partition's lease */
    int64_t epoch;
    bool undelivered; /* the instance's partitions have undelivered messages */
    bool topic_on;
};

/** The dead row versions of the checkpoint table, which a long snapshot keeps.
 * Starts as all zeros. */
struct checkpoint_bloat {
    int64_t dead;
    size_t moved;   /* checkpoints since `dead` was read */
    int64_t due_at; /* monotonic time of the next count */
};

/** Moves the checkpoints to `position`, in the caller's transaction. Sorts
 * `moves`, so that all hosts lock in one order. If an assumption is wrong, this
 * call or the commit returns CONFLICT. */
enum status checkpoint_moves_queue(struct db *db, const char *source,
                                   const char *instance,

                                   struct checkpoint_move *moves, size_t count,
                                   int64_t position,
                                   struct checkpoint_bloat *bloat,
                                   struct diag *diag) MUST_CHECK;

/** Queues a query that updates `bloat`, if one is due. The caller must wait for
 * the transaction's end. */
enum status checkpoint_moves_count_dead(struct db *db,
                                        struct checkpoint_bloat *bloat,
                                        struct diag *diag) MUST_CHECK;

#endif
