/*
 * Applies the pages of several consumers (members) in one transaction. It
 * queues conditional checkpoint updates, runs each member's handlers, and
 * commits. That saves the round trip in which the locked path
 * (engine/batch/transaction.h) reads the checkpoints.
 *
 * Invariant: the members' writes commit only if every checkpoint that moves
 * still had its cached position, lease generation and epoch. Listeners and
 * sagas can have outside effects, so their handlers wait for that check.
 *
 * Example: `balances` and `totals` are cached at 100, and apply events 101 to
 * 103. Another host has taken over `totals` and applied them already. The
 * update "from 100 to 103" misses its rows, so both members roll back without
 * using an attempt. An unconditional update would count the events twice.
 *
 *
 * A pipelined group has one member, and fills its transaction while the
 * previous commit is pending. If that commit fails, the group rolls back too,
 * because its page may start after messages that were never applied.
 */
#include "engine/step/group.h"

#include "base/memory.h"
#include "engine/batch/pending_commit.h"
#include "engine/core/observe.h"
#include "engine/rows/checkpoint_moves.h"
#include "engine/step/page_batch.h"
#include "store/topic/mark_follow.h"

/* The state of one member during the transaction. */
struct work {
    struct page_batch page;
    struct transaction_pass pass;
};

static enum status needs_own(struct diag *diag)
{
    return diag_set(diag, STATUS_CONFLICT,
                    "a page needs a transaction of its own");
}

static enum status begin_member(struct group *g, struct group_member *m,
                                struct work *work, struct diag *diag)
{
    struct consumer *c = m->consumer;
    /* Only a key function takes noticeable time here. */
    struct meter *meter = c->options.own_key ? c->env->meter : NULL;
    struct meter_account *outer = meter_switch(meter, c->counters.account);
    enum status status;

    work->pass.lock = (struct checkpoint_lock){.epoch = c->row.epoch,
                                               .undelivered = c->retries.any};
    work->page = (struct page_batch){c, &m->poll, .pass = &work->pass};
    status = page_batch_begin(&work->page, diag);
    meter_switch(meter, outer);
    if (g->pipelined)
        g->position = work->page.through;
    return status == STATUS_OK && work->page.through < g->position
               ? needs_own(diag)
               : status;
}

static enum status move_checkpoints(const struct group *g,

                                    struct diag *diag)
{
    struct consumer *first = g->members[0].consumer;
    const struct consumer_env *env = first->env;
    struct checkpoint_move *moves;
    size_t count = 0;
    enum status status;

    for (size_t i = 0; i < g->count; i++)
        count += g->members[i].poll.npartitions;
    moves = mem_grow(NULL, count, sizeof(*moves));
    count = 0;
    for (size_t i = 0; i < g->count; i++) {
        const struct group_member *m = &g->members[i];
        const struct consumer *c = m->consumer;

        for (size_t n = 0; n < m->poll.npartitions; n++) {
            int p = (int)m->poll.partitions[n];

            moves[count++] = (struct checkpoint_move){
                .consumer_id = c->row.id,
                .partition = p,
                .from = c->checkpoints.stored.position[p],
                .generation = c->leases.generation[p],
                .epoch = c->row.epoch,
                .undelivered = c->retries.any,
                .topic_on = c->topic_on,
            };
        }
    }
    status = checkpoint_moves_queue(env->db, first->source, env->instance,
                                    moves, count, g->position,
                                    &first->checkpoints.bloat, diag);
    if (status == STATUS_OK && !g->pipelined)
        status = checkpoint_moves_count_dead(env->db, &first->checkpoints.bloat,
                                             diag);
    mem_free(moves);
    return status;
}

/* A handler may have queued its first statement. */
static bool fits(const struct group *g, const struct group_member *m)
{
    const enum applier_sharing sharing = applier_sharing(&m->consumer->applier);

    return g->pipelined || sharing > (m->apart ? APPLIER_ALONE : APPLIER_APART);
}

static enum status apply_member(struct group *g, struct group_member *m,
                                struct work *work, struct diag *diag)
{
    const struct applier *applier = &m->consumer->applier;
    const int64_t began = clock_monotonic();
    enum status status;

    if (applier->ops->join != NULL)
        applier->ops->join(applier->self, !g->pipelined);
    status = page_batch_apply(&work->page, diag);
    if (applier->ops->join != NULL)
        applier->ops->join(applier->self, false);
    /* End the batch now, because all consumers keep their states in the same
     * slots of the script. */
    applier->ops->end(applier->self);
    m->took_us = clock_monotonic() - began;
    g->repeat = work->pass.repeat;
    if (status == STATUS_OK && !g->repeat && !fits(g, m))
        return needs_own(diag);
    return status;
}

static enum status apply_members(struct group *g, struct work *works,
                                 struct diag *diag)
{
    const struct consumer_env *env = g->members[0].consumer->env;
    const int64_t began = clock_monotonic();
    enum status status = STATUS_OK;
    bool effects = false;

    for (size_t i = 0; status == STATUS_OK && !g->repeat && i < g->count; i++) {
        struct consumer *c = g->members[i].consumer;

        if (!g->members[i].applies)
            continue;
        if (!g->pipelined) /* all members share the time limit of one batch */
            c->batch.began = began;
        if (c->applier.ops->has_effects && c->batch.nunits > 0) {
            works[i].pass.unverified = !effects;
            effects = true;
        }
        status = apply_member(g, &g->members[i], &works[i], diag);
    }
    return status == STATUS_OK && !g->repeat && effects
               ? mark_follow_queue(&env->topics, env->db, diag)
               : status;
}

static enum status fill(struct group *g, struct diag *diag)
{
    struct db *db = g->members[0].consumer->env->db;
    struct work *works = mem_alloc(g->count * sizeof(*works));
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < g->count; i++)
        if (g->members[i].applies)
            status = begin_member(g, &g->members[i], &works[i], diag);
    if (status == STATUS_OK)
        status = g->pipelined ? db_begin_overlapping(db, diag)
                              : db_begin(db, diag);
    if (status == STATUS_OK)
        status = db_lock_wait(db, g->wait, diag);
    if (status == STATUS_OK)
        status = move_checkpoints(g, diag);
    if (status == STATUS_OK)
        status = apply_members(g, works, diag);

    mem_free(works);
    return status;
}

/* Whether the batch has no failure or skip to report after its commit. Rows
 * that only wait behind a blocked key need no report. */
static bool is_plain(const struct consumer *c)
{
    if (c->batch.nskipping > 0)
        return false;
    for (size_t i = 0; i < c->batch.nentries; i++)
        if (c->batch.entries[i].failure != NULL)
            return false;
    return true;
}

static enum status commit(const struct group *g, struct diag *diag)
{
    struct consumer *first = g->members[0].consumer;
    enum status status;

    if (g->pipelined)
        poll_announce(first, &g->members[0].poll, g->position);
    if (g->pipelined && is_plain(first)) {
        first->retries.needs_recheck |= first->batch.nentries > 0;
        return pending_commit_send(first, &g->members[0].poll, g->position,
                                   diag);
    }
    status = transaction_commit(first, false, diag);
    for (size_t i = 0; status == STATUS_OK && i < g->count; i++) {
        const struct group_member *m = &g->members[i];

        if (!m->applies)
            continue;
        page_committed(m->consumer, &m->poll, g->position);
        if (m->consumer->batch.parked_done > 0)
            observe_applied(m->consumer,
                            (int64_t)m->consumer->batch.parked_done);
    }
    return status;
}

enum status group_run(struct group *g, struct diag *diag)
{
    const struct consumer_env *env = g->members[0].consumer->env;
    struct diag commit_diag;
    enum status status = fill(g, diag);
    enum status before = pending_commit_wait(env->pending_commit, &g->outdated,
                                             &commit_diag);

    if (before != STATUS_OK)
        *diag = commit_diag;
    if (g->outdated)
        status = before;
    if (status == STATUS_OK && !g->outdated && !g->repeat) {
        status = commit(g, diag);
        if (status == STATUS_OK)
            return STATUS_OK;
    }
    db_rollback(env->db);
    for (size_t i = 0; i < g->count; i++)
        if (g->members[i].applies)
            consumer_abandon(g->members[i].consumer);
    return status;
}
