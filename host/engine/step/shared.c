/*
 * Sharing saves commits for consumers that have caught up. Projections commit
 * first, so listeners and sagas read only committed read models.
 *
 * Invariant: a consumer joins only if at most one page takes all its leased
 * partitions to the high-water mark. If a group rolls back, it uses no
 * attempts, and each member repeats the work in a transaction of its own. A
 * handler error that can be undone causes no rollback: the message uses an
 * attempt, and the group commits.
 *
 * Only Moontide's own statements share a transaction. Those of a handler or a
 * trigger would meet the group's short lock timeout, which a trigger may catch.
 * They would also get its now(), and hold their rows until its commit.
 *
 * Example: event 101 arrives on PostgreSQL. Three projections and two listeners
 * are at 100, and apply it in two commits instead of five. If an application
 * has locked a row of one projection, that group fails rather than wait. Its
 * members run alone for 50 ms at first, and up to 10 s if that recurs, so the
 * lock delays only one of them. A slow member is excluded in the same way.
 */
#include "engine/step/shared.h"

#include "base/memory.h"
#include "driver/db/traits.h"
#include "engine/batch/alias.h"
#include "engine/batch/blocked.h"
#include "engine/batch/drain.h"
#include "engine/core/observe.h"
#include "engine/step/checkpoint_cache.h"
#include "engine/step/fire_schedule.h"
#include "engine/step/gap.h"
#include "engine/step/narrow.h"
#include "engine/step/page_batch.h"
#include "engine/step/retry_turn.h"

/* A member whose handlers take longer than this delays the other members too
 * much. */
#define SLOW_US (CLOCK_SECOND / 20)

/* Beyond this, some member's writes are slow. Separate transactions stop them
 * from delaying the other members' commits, and show whose writes they are. */
#define SLOW_GROUP_US CLOCK_SECOND

/* Shortest and longest time for which a consumer is excluded from shared
 * transactions. */
#define ALONE_FIRST_US (CLOCK_SECOND / 20)
#define ALONE_CAP_US   (10 * CLOCK_SECOND)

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

static bool may_share(const struct shared *shared, struct consumer *c)
{
    return applier_sharing(&c->applier) != APPLIER_ALONE &&
           (!alias_is_used(c) || leases_hold_all(&c->leases)) &&
           !drain_is_due(c) && c->sources.count == 1 && is_plain(c) &&
           !retry_turn_comes(c) && !gap_is_met(c, shared->mark->start) &&
           clock_monotonic() >= c->live.alone_until;
}

bool shared_wants_save(const struct shared *shared, struct consumer *c)
{
    return ((shared->quiet && c->live.partly_saved) ||
            checkpoint_cache_save_is_due(c, shared->mark->start)) &&
           may_share(shared, c);
}

static void choose_moves(const struct shared *shared, struct group_member *m)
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
static bool reaches_mark(const struct shared *shared, struct group_member *m)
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

/* Listeners and sagas follow the projections, whose rows they may read. */
static int rank_of(const struct group_member *m)
{
    const struct applier *applier = &m->consumer->applier;

    return 3 * applier->ops->has_effects +
           (m->apart ? 2 : applier_sharing(applier) == APPLIER_SHARES_LAST);
}

static bool has_triggers(const struct consumer *c, const char *table)
{
    const struct traits *traits;

    return traits_of(c->env->db, table, &traits, NULL) != STATUS_OK ||
           traits->reach == TRAITS_ANYTHING;
}

static bool appends_meet_triggers(const struct consumer *c)
{
    for (size_t i = 0; i < names_tables(c->env->names); i++) {
        enum table_id like;
        const char *table = names_table(c->env->names, i, &like);

        if (table != NULL &&
            (like == TABLE_EVENT_STORE || like == TABLE_CAPTURE ||
             like == TABLE_OUTBOX) &&
            has_triggers(c, table))
            return true;
    }
    return false;
}

/* SQLite has neither row locks nor a time of the transaction. */
static bool stays_apart(const struct consumer *c)
{
    const struct applier *applier = &c->applier;
    const enum applier_sharing sharing = applier_sharing(applier);

    if ((db_abilities(c->env->db) & DB_CAN_MANY_HOSTS) == 0)
        return false;
    if (applier->ops->table != NULL)
        return has_triggers(c, applier->ops->table(applier->self));
    return sharing == APPLIER_APART ||
           (sharing == APPLIER_SHARES_LAST && appends_meet_triggers(c));
}

static void add_member(struct shared *shared, const struct group_member *member)
{
    size_t at = shared->count++;

    shared->members = mem_grow(shared->members, shared->count, sizeof(*member));
    for (; at > 0 && rank_of(&shared->members[at - 1]) > rank_of(member); at--)
        shared->members[at] = shared->members[at - 1];
    shared->members[at] = *member;
}

void shared_offer(struct shared *shared, struct consumer *c)
{
    struct group_member member = {.consumer = c,
                                  .saved_at = c->checkpoints.saved_at};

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
        observe_passed(c, (int64_t)c->page.count, member.poll.keyless);
    } else if (member.poll.npartitions == 0) {
        c->live.partly_saved = false;
    } else {
        member.apart = member.applies && stays_apart(c);
        add_member(shared, &member);
    }
}

/* --- the transaction ------------------------------------------------------ */

static void stay_alone(struct consumer *c)
{
    if (c->live.alone.cap_us == 0)
        c->live.alone = backoff_make(ALONE_FIRST_US, ALONE_CAP_US);
    c->live.alone_until = clock_monotonic() + backoff_next(&c->live.alone);
}

static void member_committed(const struct group_member *m, int64_t mark,
                             bool slow_group)
{
    struct consumer *c = m->consumer;

    if (m->applies)
        c->live.applied_at = clock_monotonic();
    for (size_t i = 0; i < m->poll.npartitions; i++)
        c->checkpoints.stored.position[m->poll.partitions[i]] = mark;
    checkpoint_cache_pass(c, mark);
    c->live.partly_saved = m->applies && m->poll.npartitions < c->leases.count;
    c->checkpoints.saved_at = c->live.partly_saved ? m->saved_at
                                                   : consumer_time(c->env);
    if (m->took_us > SLOW_US || (slow_group && m->applies))
        stay_alone(c);
    else
        backoff_reset(&c->live.alone);
}

static void member_failed(const struct group_member *m, enum status status)
{
    struct consumer *c = m->consumer;

    stay_alone(c);
    if (!m->applies)
        return;
    c->live.may_be_blocked = status == STATUS_CONFLICT;
    /* Without this, a refused statement would run the handlers a third time. */
    c->batch.per_unit = status != STATUS_CONFLICT && status != STATUS_LOST &&
                        status != STATUS_UNAVAILABLE;
}

static void log_group(const struct group *g, enum status status,
                      const struct diag *why)
{
    const struct consumer *first = g->members->consumer;
    const char *kind = first->applier.ops->has_effects ? "consumer"
                                                       : "projection";

    if (status != STATUS_OK)
        log_write(first->env->log, LOG_DEBUG, NULL,
                  "a transaction of %zu %ss is repeated for each: %s", g->count,
                  kind, why->message);
    else if (g->count > 1 || g->members->applies)
        log_write(first->env->log, LOG_DEBUG, NULL,
                  "%zu %s%s reached position %lld in one transaction", g->count,
                  kind, g->count > 1 ? "s" : "", (long long)g->position);
}

static struct meter_account *account_of(const struct group_member *m)
{
    return m->applies ? m->consumer->counters.account : NULL;
}

/* The members' statements are sent together, so they share the time equally. */
static enum status run_metered(struct group *g, struct diag *diag)
{
    struct meter *meter = g->members->consumer->env->meter;
    struct meter_account *account = NULL;
    int64_t writers = 0;
    enum status status;

    if (meter == NULL)
        return group_run(g, diag);
    for (size_t i = 0; i < g->count; i++)
        if (account_of(&g->members[i]) != NULL)
            account = writers++ == 0 ? account_of(&g->members[i])
                                     : &meter->shared;
    meter_switch(meter, account);
    status = group_run(g, diag);
    meter_switch(meter, NULL);
    for (size_t i = 0; account == &meter->shared && writers > 0; i++)
        if (account_of(&g->members[i]) != NULL)
            meter_share(meter, account_of(&g->members[i]), writers--);
    return status;
}

static enum status run_group(struct group *g, bool *applied, struct diag *diag)
{
    const int64_t began = clock_monotonic();
    struct diag why = {.status = STATUS_OK};
    enum status status;
    bool slow;

    for (size_t i = 0; i < g->count; i++)
        checkpoint_cache_begin_page(g->members[i].consumer);
    status = run_metered(g, &why);
    slow = g->count > 1 && clock_monotonic() - began > SLOW_GROUP_US;
    if (status == STATUS_OK && g->repeat)
        status = diag_set(&why, STATUS_FAILED,
                          "a page must be applied unit by unit");
    log_group(g, status, &why);
    for (size_t i = 0; i < g->count; i++) {
        const struct group_member *m = &g->members[i];

        if (status == STATUS_OK)
            member_committed(m, g->position, slow);
        else
            member_failed(m, status);
        *applied |= m->applies && status == STATUS_OK;
        fire_note(m->consumer);
        page_trim(m->consumer);
    }
    if (status != STATUS_LOST && status != STATUS_UNAVAILABLE)
        return STATUS_OK;
    return diag_set(diag, status, "%s", why.message);
}

/* Takes the first members that can use one transaction. Projections commit
 * before the others begin, so that ctx:read sees only committed rows. A
 * database that always waits for locks allows only one member that applies a
 * page. */
static struct group next_group(struct group_member *members, size_t count,
                               int64_t mark)
{
    const struct consumer *first = members->consumer, *writer = NULL;
    const bool effects = first->applier.ops->has_effects;
    const bool waits = (db_abilities(first->env->db) & DB_ALWAYS_WAITS) != 0;
    struct group g = {members, 0, mark, .wait = DB_WAIT_NONE};
    size_t writers = 0;

    for (; g.count < count; g.count++) {
        const struct group_member *m = &members[g.count];

        if (m->consumer->applier.ops->has_effects != effects ||
            (g.count > 0 && (m->apart || members->apart)) ||
            (m->applies && waits && writers > 0))
            break;
        writers += m->applies;
        writer = m->applies ? m->consumer : writer;
    }
    /* Waiting for one member's row while holding another's could deadlock an
     * application that locks both. */
    if ((effects || members->apart) && writers == 1)
        g.wait = blocked_wait(writer);
    return g;
}

enum status shared_run(struct shared *shared, bool *applied, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t at = 0; status == STATUS_OK && at < shared->count;) {
        struct group g = next_group(shared->members + at, shared->count - at,
                                    shared->mark->mark);

        status = run_group(&g, applied, diag);
        at += g.count;
    }
    mem_free(shared->members);
    shared->members = NULL;
    shared->count = 0;
    return status;
}
