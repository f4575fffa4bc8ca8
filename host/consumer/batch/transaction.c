#include "consumer/batch/transaction.h"

#include "consumer/batch/pending_commit.h"
#include "consumer/batch/units.h"

#include <assert.h>

enum status transaction_begin(struct consumer *c, bool *run,
                              struct checkpoint_lock *lock, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    bool undone, own = pending_commit_is_of(c);
    struct checkpoints stored;
    enum status status;
    int lost;

    *run = false;
    c->batch.ended = NULL;
    if (c->leases.count == 0)
        return STATUS_OK;
    status = pending_commit_wait(env->pending_commit, &undone, diag);
    if (status != STATUS_OK || (own && undone))
        return status;
    status = db_begin(env->db, diag);
    if (status != STATUS_OK)
        return status;
    checkpoints_init(&stored, c->checkpoints.stored.partitions);
    status = checkpoint_take(env->db, env->catalog, c->row.id, c->source,
                             &c->leases, env->instance, &stored, lock, &lost,
                             diag);
    if (status == STATUS_OK && lost >= 0)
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

enum status transaction_commit(struct consumer *c, bool per_unit,
                               struct diag *diag)
{
    struct db *db = c->env->db;
    enum status status;

    /* unit by unit everything was sent under a limit of its own */
    if (!per_unit)
        db_deadline(db, clock_monotonic() + c->env->time_limit);
    status = db_commit(db, NULL, diag);
    db_deadline(db, 0);
    return status;
}

/* A batch is repeated whole so many times before it is taken apart, and a
 * message alone so many times before it counts as failed (design 3). */
#define CONFLICTS_WHOLE 3
#define CONFLICTS_ALONE 10

/* Counts one more in a row. True: a batch is to be taken apart, a message
 * alone has failed. */
static bool one_more_conflict(int *count, bool alone)
{
    /* what is alone from the beginning has met none as part of a batch */
    if (alone && *count < CONFLICTS_WHOLE)
        *count = CONFLICTS_WHOLE;
    if (alone || *count < CONFLICTS_WHOLE)
        (*count)++;
    return *count >= CONFLICTS_WHOLE + (alone ? CONFLICTS_ALONE : 0);
}

/* A statement that ends the connection, or the server, each time it is run is
 * its message's doing, as a conflict that never ends is. */
static bool may_pass(enum status status)
{
    return status == STATUS_CONFLICT || status == STATUS_LOST;
}

static void refuse_spent(struct transaction_search *search, const char *why)
{
    failure_set(&search->failure, false, "conflict", "%d times in a row: %s",
                CONFLICTS_ALONE, why);
    search->refused = &search->failure;
}

void transaction_search_resume(struct transaction_search *search, int conflicts)
{
    if (search->refused == NULL &&
        conflicts >= CONFLICTS_WHOLE + CONFLICTS_ALONE)
        refuse_spent(search, "the connection to the database was lost while "
                             "it was applied");
}

enum status transaction_search_on(struct consumer *c,
                                  struct transaction_search *search,
                                  enum status status, bool single,
                                  int *conflicts, const struct diag *diag)
{
    db_rollback(c->env->db);
    c->row.state = CONSUMER_RUNNING;
    c->row.halt_reason = HALT_NONE;
    /* A cached state may be outdated: repeat at once with the stored ones. */
    if (applier_drop_cache(&c->applier) && status == STATUS_CONFLICT)
        return STATUS_OK;
    if (may_pass(status) && search->refused == NULL) {
        bool enough = one_more_conflict(conflicts, single);

        search->split = enough && !single;
        if (!enough || !single || status == STATUS_LOST)
            return status; /* a new connection resumes the search */
        refuse_spent(search, diag->message);
        return STATUS_OK;
    }
    if (status != STATUS_OK &&
        (!applier_is_fault(status) || search->refused != NULL))
        return status;
    if (!search->per_unit) {
        search->per_unit = true;
        return STATUS_OK;
    }
    /* only a batch as a whole asks for a repetition */
    assert(status != STATUS_OK);
    /* each unit was good alone, so it is the commit that refused; or one of
     * them has taken its neighbours along */
    search->split = !single;
    if (!single)
        return STATUS_OK;
    if (c->batch.ended != NULL)
        search->failure = *c->batch.ended;
    else
        units_refusal(c, -1, diag, &search->failure);
    search->refused = &search->failure;
    return STATUS_OK;
}
