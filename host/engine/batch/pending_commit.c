#include "engine/batch/pending_commit.h"

#include "engine/batch/blocked.h"
#include "engine/core/observe.h"

#include <assert.h>

bool pending_commit_is_of(const struct consumer *c)
{
    return c->env->pending_commit != NULL && c->env->pending_commit->owner == c;
}

/* The stored checkpoint of the first leased partition. */
static int64_t stored_at(const struct consumer *c)
{
    return c->checkpoints.stored.position[c->leases.mine[0]];
}

/* Whether all leased partitions have the same stored checkpoint, which a
 * failed commit restores. */
static bool all_stand_together(const struct consumer *c)
{
    for (size_t i = 1; i < c->leases.count; i++)
        if (c->checkpoints.stored.position[c->leases.mine[i]] != stored_at(c))
            return false;
    return c->leases.count > 0;
}

bool pending_commit_allowed(const struct consumer *c, const struct poll *poll)
{
    return c->env->pending_commit != NULL && !c->applier.ops->has_effects &&
           (db_abilities(c->env->db) & DB_CAN_LEAVE) != 0 &&
           c->batch.may_pipeline && !c->batch.per_unit &&
           c->batch.one_by_one == 0 && c->batch.conflicts == 0 &&
           poll->npartitions == c->leases.count && all_stand_together(c);
}

static void move_to(struct consumer *c, int64_t stored, int64_t reached)
{
    for (size_t i = 0; i < c->leases.count; i++) {
        int64_t p = c->leases.mine[i];

        c->checkpoints.stored.position[p] = stored;
        c->checkpoints.reached.position[p] = reached;
    }
}

enum status pending_commit_send(struct consumer *c, const struct poll *poll,
                                int64_t through, struct diag *diag)
{
    struct pending_commit *pending_commit = c->env->pending_commit;
    struct db *db = c->env->db;
    enum status status;

    assert(pending_commit->owner == NULL);
    db_deadline(db, clock_monotonic() + c->env->time_limit);
    status = db_commit_begin(db, diag);
    db_deadline(db, 0);
    if (status != STATUS_OK)
        return status;
    *pending_commit = (struct pending_commit){
        .owner = c,
        .stored = stored_at(c),
        .after = poll->after,
        .handled = observe_page(c, poll, through),
        .page = c->page.count,
        .backlog = poll->mark - through,
        .sent = pending_commit->sent + 1,
    };
    for (size_t i = 0; i < c->page.count; i++)
        pending_commit->messages += c->page.messages[i].position <= through;
    move_to(c, through, through);
    return STATUS_OK;
}

enum status pending_commit_wait(struct pending_commit *pending_commit,
                                bool *undone, struct diag *diag)
{
    struct consumer *c;
    enum status status;

    *undone = false;
    if (pending_commit == NULL || pending_commit->owner == NULL)
        return STATUS_OK;
    c = pending_commit->owner;
    pending_commit->owner = NULL;
    status = db_commit_end(c->env->db, NULL, diag);
    if (status == STATUS_OK) {
        observe_passed(c, (int64_t)pending_commit->messages,
                       pending_commit->handled);
        consumer_committed(c);
        consumer_adapt(c, pending_commit->page, db_commit_duration(c->env->db),
                       pending_commit->backlog);
        return STATUS_OK;
    }
    *undone = true;
    blocked_suspect(c, status, diag);
    consumer_abandon(c);
    move_to(c, pending_commit->stored, pending_commit->after);
    /* Repeat the page on the locked path, which isolates a failing unit or
     * reads the changes of another process. */
    c->batch.per_unit = applier_is_fault(status);
    return c->batch.per_unit || status == STATUS_CONFLICT ? STATUS_OK : status;
}
