#include "engine/batch/transaction.h"

#include "driver/db/db_cluster.h"
#include "engine/batch/blocked.h"
#include "engine/batch/pending_commit.h"
#include "engine/batch/units.h"
#include "engine/core/observe.h"
#include "store/topic/mark_follow.h"

#include <assert.h>

/* The leases to lock: those of the poll, or all if it is NULL. */
static struct leases leases_of(struct consumer *c, const struct poll *only)
{
    struct leases some = c->leases;

    if (only == NULL)
        return some;
    some.mine = only->partitions;
    some.count = only->npartitions;
    some.generations = arena_alloc(&c->arena, some.count * sizeof(int64_t));
    for (size_t i = 0; i < some.count; i++)
        some.generations[i] = c->leases.generation[some.mine[i]];
    return some;
}

/* Begins the transaction, and locks the leases and checkpoints. FENCED means
 * that they differ from this worker's cache, so the page is outdated. *run is
 * false if the consumer has no lease, is paused or is halted. */
static enum status begin(struct consumer *c, const struct poll *only,
                         enum db_wait wait, bool *run,
                         struct checkpoint_lock *lock, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    bool undone, own = pending_commit_is_of(c);
    const struct leases leases = leases_of(c, only);
    struct checkpoints stored;
    enum status status;
    int lost = -1;

    *run = false;
    c->batch.ended = NULL;
    c->batch.parked_listed = c->batch.parked_tried = c->batch.parked_done = 0;
    if (c->leases.count == 0)
        return STATUS_OK;
    status = pending_commit_wait(env->pending_commit, &undone, diag);
    if (status != STATUS_OK || (own && undone))
        return status;
    status = db_begin(env->db, diag);
    if (status != STATUS_OK)
        return status;
    checkpoints_init(&stored, c->checkpoints.stored.partitions);
    memcpy(stored.position, c->checkpoints.stored.position,
           (size_t)stored.partitions * sizeof(*stored.position));
    status = db_lock_wait(env->db, wait, diag);
    if (status == STATUS_OK)
        status = checkpoint_take(env->db, c->row.id, c->source, &leases,
                                 env->instance, consumer_undelivered_after(c),
                                 &stored, lock, &lost, diag);
    if (status == STATUS_OK && lost >= 0 && lock->interrupted)
        status = diag_set(
            diag, STATUS_FENCED,
            "the batch is read again after an erasure or a deployment");
    else if (status == STATUS_OK && lost >= 0)
        status = diag_set(diag, STATUS_FENCED,
                          "partition %d was taken over by another instance",
                          lost);
    else if (status == STATUS_OK &&
             (lock->epoch != c->row.epoch || !consumer_is_at(c, &stored)))
        status = diag_set(diag, STATUS_FENCED,
                          "the checkpoints were moved by another process");
    checkpoints_free(&stored);
    if (status != STATUS_OK) {
        db_rollback(env->db);
        return status;
    }
    c->row.state = lock->state;
    c->row.halt_reason = lock->halt_reason;
    c->topic_on = lock->topic_on;
    if (lock->state != CONSUMER_RUNNING) {
        db_rollback(env->db);
        return STATUS_OK;
    }
    *run = true;
    return STATUS_OK;
}

enum status transaction_begin(struct consumer *c, bool *run,
                              struct checkpoint_lock *lock, struct diag *diag)
{
    return begin(c, NULL, c->env->others_wait ? blocked_wait(c) : DB_WAIT_USUAL,
                 run, lock, diag);
}

enum status transaction_commit(struct consumer *c, bool per_unit,
                               struct diag *diag)
{
    struct db *db = c->env->db;
    enum status status;

    if (!per_unit)
        db_deadline(db, clock_monotonic() + c->env->time_limit);
    status = db_commit(db, NULL, diag);
    db_deadline(db, 0);
    return status;
}

/* A batch is split after CONFLICTS_WHOLE conflicts. A single message is
 * recorded as failed after CONFLICTS_ALONE further conflicts. */
#define CONFLICTS_WHOLE 3
#define CONFLICTS_ALONE 10

/* Counts a conflict. Returns true when the batch must be split, or when the
 * single message has failed. */
static bool one_more_conflict(int *count, bool alone)
{
    /* A batch of one message cannot be split, so its conflict count starts at
     * CONFLICTS_WHOLE. */
    if (alone && *count < CONFLICTS_WHOLE)
        *count = CONFLICTS_WHOLE;
    if (alone || *count < CONFLICTS_WHOLE)
        (*count)++;
    return *count >= CONFLICTS_WHOLE + (alone ? CONFLICTS_ALONE : 0);
}

/* Whether the error may be transient. A lost connection is counted as a
 * conflict, because a message's statement may end the connection on every
 * attempt. No message makes a server read-only. */
static bool may_pass(const struct db *db, enum status status)
{
    return status == STATUS_CONFLICT ||
           (status == STATUS_LOST && !db_is_fenced(db));
}

/* The next pass records the message as failed without calling its handler. */
static void refuse_after_conflicts(struct transaction *t, const char *why)
{
    failure_set(&t->failure, false, "conflict", "%d times in a row: %s",
                CONFLICTS_ALONE, why);
    t->pass.refused = &t->failure;
}

/* Whether the pass met a lock that the consumer should wait out. It then rests
 * and tries again. Only many such waits together count as one conflict. */
static bool is_blocked(struct consumer *c, struct transaction *t,
                       enum status status, const struct diag *diag)
{
    if (!t->brief || status != STATUS_CONFLICT || !db_is_lock_timeout(diag) ||
        blocked_note(c, consumer_time(c->env) - t->pass.began, diag))
        return false;
    t->outcome = TRANSACTION_BLOCKED;
    return true;
}

/* Rolls back a pass that did not commit, and chooses the mode of the next one.
 * Returns OK if the batch can be repeated or split at once. */
static enum status escalate(struct consumer *c, struct transaction *t,
                            enum status status, struct diag *diag)
{
    struct transaction_pass *pass = &t->pass;
    bool single = pass->count + c->batch.parked_tried <= 1;

    db_rollback(c->env->db);
    blocked_suspect(c, status, diag);
    /* A cached state or an assumed stream may be wrong, so repeat the batch at
     * once with the stored ones. */
    if (consumer_abandon(c) && status == STATUS_CONFLICT)
        return STATUS_OK;
    if (is_blocked(c, t, status, diag))
        return STATUS_OK;
    /* In a cluster, another node's writes can abort any transaction, so such a
     * conflict does not count against the message. */
    if (single && status == STATUS_CONFLICT && db_cluster_is_conflict(diag))
        return status;
    if (may_pass(c->env->db, status) && pass->refused == NULL) {
        bool enough = one_more_conflict(t->conflicts, single);

        if (enough && !single)
            t->outcome = TRANSACTION_SPLIT;
        if (!enough || !single || status == STATUS_LOST)
            return status; /* The conflict count is kept across a reconnect. */
        refuse_after_conflicts(t, diag->message);
        return STATUS_OK;
    }
    if (status != STATUS_OK &&
        (!applier_is_fault(status) || pass->refused != NULL))
        return status;
    if (!pass->per_unit) {
        pass->per_unit = true;
        return STATUS_OK;
    }
    /* Only a pass without savepoints sets `repeat`. */
    assert(status != STATUS_OK);
    /* No savepoint caught the failure: the commit was refused, or one unit
     * ended the whole transaction. */
    if (c->batch.ended != NULL)
        t->failure = *c->batch.ended;
    else
        units_refusal(c, -1, diag, &t->failure);
    status = failure_check_blame(&t->failure, diag);
    if (status == STATUS_OK && single)
        pass->refused = &t->failure;
    else if (status == STATUS_OK)
        t->outcome = TRANSACTION_SPLIT;
    return status;
}

/* A pass is one try of the batch. This function runs it in the open
 * transaction, and commits or rolls back. */
static enum status run_pass(struct consumer *c, struct transaction *t,
                            struct diag *diag)
{
    struct transaction_pass *pass = &t->pass;
    enum status status = t->run(c, t->arg, pass, diag);

    if (status == STATUS_OK && pass->batch == TRANSACTION_BATCH_EMPTY) {
        db_rollback(c->env->db);
        *t->conflicts = 0;
        t->outcome = TRANSACTION_EMPTY;
        return STATUS_OK;
    }
    if (status == STATUS_OK && !pass->repeat && c->applier.ops->has_effects)
        status = mark_follow_queue(&c->env->topics, c->env->db, diag);
    if (status == STATUS_OK && !pass->repeat)
        status = transaction_commit(c, pass->per_unit, diag);
    if (!pass->skips_end)
        c->applier.ops->end(c->applier.self);
    if (status != STATUS_OK || pass->repeat)
        return escalate(c, t, status, diag);
    if (pass->batch == TRANSACTION_BATCH_COMPLETE) {
        *t->conflicts = 0;
        t->outcome = TRANSACTION_COMMITTED;
        if (c->batch.parked_done > 0)
            observe_applied(c, (int64_t)c->batch.parked_done);
    }
    return STATUS_OK;
}

enum status transaction_run(struct consumer *c, struct transaction *t,
                            struct diag *diag)
{
    enum status status = STATUS_OK;
    bool run = true;

    t->outcome = TRANSACTION_NONE;
    t->pass = (struct transaction_pass){.per_unit = t->per_unit};
    if (*t->conflicts >= CONFLICTS_WHOLE + CONFLICTS_ALONE)
        refuse_after_conflicts(t, "the connection to the database was lost "
                                  "while it was applied");
    while (status == STATUS_OK && run && t->outcome == TRANSACTION_NONE) {
        t->pass = (struct transaction_pass){.began = consumer_time(c->env),
                                            .per_unit = t->pass.per_unit,
                                            .refused = t->pass.refused};
        t->brief = c->live.may_be_blocked;
        status = begin(c, t->only, blocked_wait(c), &run, &t->pass.lock, diag);
        if (status == STATUS_OK && run)
            status = run_pass(c, t, diag);
        else if (is_blocked(c, t, status, diag))
            status = STATUS_OK;
    }
    if (t->outcome == TRANSACTION_COMMITTED)
        blocked_end(c);
    return status;
}
