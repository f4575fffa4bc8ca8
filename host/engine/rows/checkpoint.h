/*
 * Checkpoint -- the position up to which a consumer has processed one partition
 * of a source. The rows are updated inside the processing transaction, so a
 * position becomes visible together with its effects. This module never begins
 * or commits a transaction.
 */
#ifndef HOST_ENGINE_ROWS_CHECKPOINT_H
#define HOST_ENGINE_ROWS_CHECKPOINT_H

#include "driver/db/db.h"
#include "engine/partition/leases.h"
#include "engine/rows/registry.h"

#define CHECKPOINT_NONE INT64_C(-1) /* position NULL: nothing read yet */

/** The checkpoints of one consumer and source, indexed by partition. */
struct checkpoints {
    int partitions;
    int64_t *position; /* the stored positions */
};

/** The consumer's state, read together with its checkpoints. */
struct checkpoint_lock {
    enum consumer_state state;
    enum halt_reason halt_reason;
    int64_t epoch;
    int64_t replay_through; /* end of a rebuild's replay, or CHECKPOINT_NONE */
    bool incomplete;        /* missing history was skipped */
    int64_t incomplete_through; /* its end, or 0 */
    bool undelivered;           /* the source has undelivered messages */
    bool skipped;               /* the source has skipped messages */
    /* Whether a projection's changes are appended to its topic; set only by
     * checkpoint_take. */
    bool topic_on;
    /* Set by checkpoint_take if the instance still holds the lost partition,
     * under a newer generation. */
    bool interrupted;
};

void checkpoints_init(struct checkpoints *checkpoints, int partitions);
void checkpoints_free(struct checkpoints *checkpoints);

/** The lowest and highest position. CHECKPOINT_NONE counts as 0. */
int64_t checkpoints_lowest(const struct checkpoints *checkpoints);
int64_t checkpoints_highest(const struct checkpoints *checkpoints);

/**
 * Locks the rows until the transaction ends and reads them into `stored`.
 * REFUSED if rows are missing, which means that the consumer was unsubscribed.
 */
enum status checkpoint_lock(struct db *db, const char *consumer_id,
                            const char *source, struct checkpoints *stored,
                            struct checkpoint_lock *lock,
                            struct diag *diag) MUST_CHECK;

/**
 * Locks the leases and checkpoints of the owned partitions for a batch, and
 * reads those checkpoints into `stored`. Other entries stay unchanged, and the
 * owners of other partitions are not blocked. *lost is -1, or a partition that
 * `instance` no longer leases under the expected generation. In that case the
 * batch must not be applied. lock->undelivered considers only the positions
 * after `undelivered_after`.
 */
enum status checkpoint_take(struct db *db, const char *consumer_id,
                            const char *source, const struct leases *leases,
                            const char *instance, int64_t undelivered_after,
                            struct checkpoints *stored,
                            struct checkpoint_lock *lock, int *lost,
                            struct diag *diag) MUST_CHECK;

/** Queues a check that the consumer still runs with this epoch and topic
 * setting, for databases where checkpoint_take cannot guarantee it. If the
 * check fails, the commit returns CONFLICT. Call it before the batch changes
 * the state. */
enum status checkpoint_still(struct db *db, const char *consumer_id,
                             int64_t epoch, bool topic_on,
                             struct diag *diag) MUST_CHECK;

/** Like checkpoint_lock, but without the lock, for read-only transactions. */
enum status checkpoint_read(struct db *db, const char *consumer_id,
                            const char *source, struct checkpoints *stored,
                            struct checkpoint_lock *lock,
                            struct diag *diag) MUST_CHECK;

/** Queues the start of a replay: NULL positions, the new epoch, and the
 * replay's end (CHECKPOINT_NONE if there is nothing to replay). */
enum status checkpoint_reset(struct db *db, const char *consumer_id,
                             const char *source, int64_t epoch,
                             int64_t replay_through,
                             struct diag *diag) MUST_CHECK;

/** Queues the end of the replay. */
enum status checkpoint_replayed(struct db *db, const char *consumer_id,
                                const char *source,
                                struct diag *diag) MUST_CHECK;

/** Queues the move of `count` partitions to `position`. The commit returns
 * CONFLICT unless each checkpoint is lower than `position`. */
enum status checkpoint_advance(struct db *db, const char *consumer_id,
                               const char *source, const int64_t *partitions,
                               size_t count, int64_t position,
                               struct diag *diag) MUST_CHECK;

/** Locks the consumer's row and its checkpoints of every source. */
enum status checkpoint_lock_all(struct db *db, const char *consumer_id,
                                struct diag *diag) MUST_CHECK;

#endif
