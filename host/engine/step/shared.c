#include "engine/step/shared.h"

#include "base/memory.h"
#include "engine/batch/transaction.h"
#include "engine/core/observe.h"
#include "engine/rows/checkpoint_moves.h"
#include "engine/step/checkpoint_cache.h"
#include "engine/step/gap.h"
#include "engine/step/narrow.h"
#include "engine/step/page.h"
#include "engine/step/retry_turn.h"

/* A member whose handlers take longer than this delays the other members too
 * much. */
#define SLOW_US (CLOCK_SECOND / 20)

/* Shortest and longest time for which a projection is excluded from shared
 * transactions. */
#define ALONE_FIRST_US (CLOCK_SECOND / 20)
#define ALONE_CAP_US   (10 * CLOCK_SECOND)

struct shared_member {
    struct consumer *consumer;
    struct poll poll; /* the partitions whose checkpoints are written */
    bool applies;     /* false: it only writes checkpoints */
    bool slow;
};

/* --- choosing the members ------------------------------------------------- */

static bool recovers(const struct consumer *c)
{
    for (size_t i = 0; i < c->leases.count; i++)
        if (c->recovery.at[c->leases.mine[i]].through != CHECKPOINT_NONE)
            return true;
    return c->recovery.counted.position != 0;
}

/* Whether the consumer's cached state is believed to be current, and no failure
 * is being isolated. */
static bool is_plain(const struct consumer *c)
{
    return c->held_known && !c->leases.changed && !c->declaration.unchecked &&
           !c->batch.per_unit && c->batch.one_by_one == 0 &&
           c->batch.conflicts == 0 && !c->live.may_be_blocked && !recovers(c);
}

static bool may_share(const struct shared *shared, const struct consumer *c)
{
    const struct applier_ops *ops = c->applier.ops;

    return ops->shares != NULL && ops->shares(c->applier.self) &&
           c->sources.count == 1 && c->stand_in.count == 0 && is_plain(c) &&
           !retry_turn_comes(c) && !gap_is_met(c, shared->mark->start) &&
           clock_monotonic() >= c->live.alone_until;
}

bool shared_wants_save(const struct shared *shared, const struct consumer *c)
{
    return ((shared->quiet && c->live.unsettled) ||
            checkpoint_cache_save_is_due(c, shared->mark->start)) &&
           may_share(shared, c);
}

static void choose_moves(const struct shared *shared, struct shared_member *m)
{
    struct consumer *c = m->consumer;

    if (m->applies) {
        if (shared->busy && !shared_wants_save(shared, c))
            narrow_poll(c, &m->poll);
        return;
    }
    m->poll = (struct poll){
        .partitions = arena_alloc(&c->arena, c->leases.count * sizeof(int64_t)),
    };
    for (size_t i = 0; i < c->leases.count; i++)
        if (c->checkpoints.stored.position[c->leases.mine[i]] <
            shared->mark->mark)
            m->poll.partitions[m->poll.npartitions++] = c->leases.mine[i];
}

/* Reads the consumer's page. Returns false unless that page takes all its
 * partitions to the mark. */
static bool reaches_mark(const struct shared *shared, struct shared_member *m)
{
    struct consumer *c = m->consumer;
    int64_t mark = shared->mark->mark;
    struct diag unseen;
    bool found;

    if (poll_page(c, mark, &m->poll, &found, &unseen) != STATUS_OK)
        return false;
    if (!found) {
        arena_reset(&c->arena);
        return consumer_follows(c, mark);
    }
    m->applies = c->page.count > 0;
    return m->poll.npartitions == c->leases.count && c->page.through == mark &&
           !gap_is_met(c, c->page.start);
}

void shared_offer(struct shared *shared, struct consumer *c)
{
    struct shared_member member = {.consumer = c};

    if (!may_share(shared, c) || !reaches_mark(shared, &member))
        return;
    /* The consumer must first apply a page in its own transaction. That shows
     * whether its handlers run queries, and whether it has skipped messages. */
    if (member.applies && !c->batch.may_pipeline)
        return;
    if (!member.applies) {
        checkpoint_cache_pass(c, shared->mark->mark);
        if (!shared_wants_save(shared, c))
            return;
    }
    choose_moves(shared, &member);
    if (member.applies && member.poll.npartitions == 0) {
        checkpoint_cache_pass(c, shared->mark->mark);
        c->live.applied_at = clock_monotonic();
        observe_applied(c, (int64_t)c->page.count);
        return;
    }
    if (member.poll.npartitions == 0) {
        c->live.unsettled = false;
        return;
    }
    shared->members = mem_grow(shared->members, shared->count + 1,
                               sizeof(member));
    shared->members[shared->count++] = member;
}

/* --- the transaction ------------------------------------------------------ */

static enum status move_checkpoints(const struct shared *shared,
                                    struct diag *diag)
{
    const struct consumer *first = shared->members[0].consumer;
    const struct consumer_env *env = first->env;
    struct checkpoint_move *moves;
    size_t count = 0;
    enum status status;

    for (size_t i = 0; i < shared->count; i++)
        count += shared->members[i].poll.npartitions;
    moves = mem_grow(NULL, count, sizeof(*moves));
    count = 0;
    for (size_t i = 0; i < shared->count; i++) {
        const struct shared_member *m = &shared->members[i];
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
    status = checkpoint_moves_queue(env->db, env->catalog, first->source,
                                    env->instance, moves, count,
                                    shared->mark->mark, diag);
    mem_free(moves);
    return status;
}

static enum status apply_member(struct shared_member *m, int64_t locked_at,
                                struct diag *diag)
{
    struct consumer *c = m->consumer;
    int64_t began = clock_monotonic();
    enum status status;

    /* All members share the time limit of one batch. */
    c->batch.began = locked_at;
    status = page_share_apply(c, &m->poll, diag);
    m->slow = clock_monotonic() - began > SLOW_US;
    return status;
}

static enum status transact(struct shared *shared, struct diag *diag)
{
    struct consumer *first = shared->members[0].consumer;
    struct db *db = first->env->db;
    enum status status = STATUS_OK;
    int64_t locked_at;

    for (size_t i = 0; status == STATUS_OK && i < shared->count; i++) {
        struct shared_member *m = &shared->members[i];

        checkpoint_cache_begin_page(m->consumer);
        if (m->applies)
            status = page_share_begin(m->consumer, &m->poll, diag);
    }
    if (status == STATUS_OK)
        status = db_begin(db, diag);
    /* Waiting for one member's row while holding another's could deadlock an
     * application that locks both. */
    if (status == STATUS_OK)
        status = db_lock_wait(db, DB_WAIT_NONE, diag);
    if (status == STATUS_OK)
        status = move_checkpoints(shared, diag);
    locked_at = clock_monotonic();
    for (size_t i = 0; status == STATUS_OK && i < shared->count; i++)
        if (shared->members[i].applies)
            status = apply_member(&shared->members[i], locked_at, diag);
    if (status == STATUS_OK)
        status = transaction_commit(first, false, diag);
    db_rollback(db);
    return status;
}

static void stay_alone(struct consumer *c)
{
    if (c->live.alone.cap_us == 0)
        c->live.alone = backoff_make(ALONE_FIRST_US, ALONE_CAP_US);
    c->live.alone_until = clock_monotonic() + backoff_next(&c->live.alone);
}

static void member_committed(const struct shared_member *m, int64_t mark)
{
    struct consumer *c = m->consumer;
    int64_t saved_at = c->checkpoints.saved_at;

    if (m->applies) {
        page_committed(c, &m->poll, mark);
        c->live.applied_at = clock_monotonic();
    }
    for (size_t i = 0; i < m->poll.npartitions; i++)
        c->checkpoints.stored.position[m->poll.partitions[i]] = mark;
    checkpoint_cache_pass(c, mark);
    c->live.unsettled = m->applies && m->poll.npartitions < c->leases.count;
    c->checkpoints.saved_at = c->live.unsettled ? saved_at
                                                : consumer_time(c->env);
    if (m->slow)
        stay_alone(c);
    else
        backoff_reset(&c->live.alone);
}

static void member_failed(const struct shared_member *m, enum status status)
{
    struct consumer *c = m->consumer;

    stay_alone(c);
    if (!m->applies)
        return;
    consumer_abandon(c);
    c->live.may_be_blocked = status == STATUS_CONFLICT;
}

static enum status run_group(struct shared *shared, bool *applied,
                             struct diag *diag)
{
    struct diag why = {.status = STATUS_OK};
    enum status status = transact(shared, &why);

    if (status == STATUS_OK && (shared->count > 1 || shared->members->applies))
        log_write(shared->members[0].consumer->env->log, LOG_DEBUG, NULL,
                  "%zu projection%s reached position %lld in one transaction",
                  shared->count, shared->count > 1 ? "s" : "",
                  (long long)shared->mark->mark);
    if (status != STATUS_OK)
        log_write(shared->members[0].consumer->env->log, LOG_DEBUG, NULL,
                  "a transaction of %zu projections is repeated for each: %s",
                  shared->count, why.message);
    for (size_t i = 0; i < shared->count; i++) {
        const struct shared_member *m = &shared->members[i];

        if (status == STATUS_OK)
            member_committed(m, shared->mark->mark);
        else
            member_failed(m, status);
        *applied |= m->applies && status == STATUS_OK;
        page_trim(m->consumer);
    }
    if (status != STATUS_LOST && status != STATUS_UNAVAILABLE)
        return STATUS_OK;
    return diag_set(diag, status, "%s", why.message);
}

/* Returns how many of the members can use one transaction. A database that
 * always waits for locks allows only one member that writes read models. */
static size_t group_size(const struct shared_member *members, size_t count)
{
    size_t writers = 0;

    if ((db_abilities(members->consumer->env->db) & DB_ALWAYS_WAITS) == 0)
        return count;
    for (size_t i = 0; i < count; i++)
        if (members[i].applies && ++writers > 1)
            return i;
    return count;
}

enum status shared_run(struct shared *shared, bool *applied, struct diag *diag)
{
    struct shared group = *shared;
    enum status status = STATUS_OK;

    for (size_t at = 0; status == STATUS_OK && at < shared->count;
         at += group.count) {
        group.members = shared->members + at;
        group.count = group_size(group.members, shared->count - at);
        status = run_group(&group, applied, diag);
    }
    mem_free(shared->members);
    shared->members = NULL;
    shared->count = 0;
    return status;
}
