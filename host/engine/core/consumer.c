#include "engine/core/consumer.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "engine/core/batch_target.h"

#include <assert.h>

/* A processing transaction holds locks, so it should stay below 50 ms. Pages
 * grow until they take this long. */
#define TARGET_US (40 * CLOCK_SECOND / 1000)

/* Target duration of a batch during a replay. No other work waits for its rows,
 * unless the database has a single writer. Larger batches write each read model
 * less often. */
#define REPLAY_TARGET_US (100 * CLOCK_SECOND / 1000)

/* Target duration of a projection's batch when more than a full batch is
 * waiting. Throughput then matters most, and a larger batch writes each read
 * model less often. */
#define BACKLOG_TARGET_US (200 * CLOCK_SECOND / 1000)

/* Target duration of a batch that delays consumers which have caught up. */
#define LIVE_TARGET_US (10 * CLOCK_SECOND / 1000)

/* A smaller page would list all parked messages again and be no faster. */
#define LISTED_PER_MESSAGE 16

/* Exceeds any clock offset, so that consumer_time is never negative. */
#define TIME_ORIGIN_US (200 * INT64_C(365) * 24 * 3600 * CLOCK_SECOND)

int64_t consumer_time(const struct consumer_env *env)
{
    return TIME_ORIGIN_US + clock_monotonic() +
           (env->clock != NULL ? env->clock->offset_us : 0);
}

int64_t consumer_clock(const struct consumer_env *env)
{
    int64_t now;

    if (!db_clock_known(env->db, &now))
        return clock_now(env->clock);
    return clock_shift(env->clock, now);
}

void consumer_init(struct consumer *c, const struct consumer_env *env,
                   const struct consumer_name *name, struct topic *topic,
                   const struct consumer_options *options,
                   const struct applier *applier)
{
    assert(!options->policy.decides || applier->ops->on_error != NULL);
    *c = (struct consumer){
        .env = env,
        .name = *name,
        .topic = topic,
        .source = topic_name(topic),
        .sources.names = &c->source,
        .sources.count = 1,
        .options = *options,
        .applier = *applier,
        .batch.limit = env->batch < SIZE(CONSUMER_FIRST_PAGE)
                           ? env->batch
                           : SIZE(CONSUMER_FIRST_PAGE),
        .checkpoints.saved_at = consumer_time(env),
        .replay.through = CHECKPOINT_NONE,
    };
    leases_init(&c->leases, env->partitions);
    c->recovery.at = mem_grow(NULL, (size_t)env->partitions,
                              sizeof(*c->recovery.at));
    for (int i = 0; i < env->partitions; i++)
        c->recovery.at[i] = (struct recovery_partition){CHECKPOINT_NONE, false};
    checkpoints_init(&c->checkpoints.stored, env->partitions);
    checkpoints_init(&c->checkpoints.reached, env->partitions);
    checkpoints_init(&c->checkpoints.before, env->partitions);
    undelivered_keys_init(&c->held, env->partitions);
    undelivered_keys_init(&c->batch.newly, env->partitions);
}

void consumer_free(struct consumer *c)
{
    leases_free(&c->leases);
    mem_free(c->recovery.at);
    buffer_free(&c->recovery.counted.key);
    checkpoints_free(&c->checkpoints.stored);
    checkpoints_free(&c->checkpoints.reached);
    checkpoints_free(&c->checkpoints.before);
    event_page_free(&c->page);
    mem_free(c->batch.units);
    mem_free(c->batch.entries);
    mem_free(c->batch.skipping);
    buffer_free(&c->replay.swept);
    alias_index_clear(&c->aliases);
    undelivered_keys_free(&c->held);
    undelivered_keys_free(&c->batch.newly);
    skips_free(&c->batch.skips);
    arena_free(&c->batch.renewed.arena);
    arena_free(&c->batch.renewed_units);
    arena_free(&c->arena);
}

void consumer_declare(struct consumer *c, const char *version,
                      const struct fingerprint *fingerprint,
                      bool rebuild_on_change)
{
    c->declaration.version = version;
    c->declaration.fingerprint = fingerprint;
    c->declaration.rebuild_on_change = rebuild_on_change;
}

static int64_t target_us(const struct consumer *c, int64_t backlog)
{
    if (c->env->live_traffic && !c->applier.ops->has_effects)
        return LIVE_TARGET_US;
    if ((db_abilities(c->env->db) & DB_CAN_MANY_HOSTS) == 0)
        return TARGET_US;
    if (!c->applier.ops->has_effects && backlog > (int64_t)c->env->batch)
        return BACKLOG_TARGET_US;
    return c->replay.through != CHECKPOINT_NONE ? REPLAY_TARGET_US : TARGET_US;
}

void consumer_adapt(struct consumer *c, size_t count, int64_t took_us,
                    int64_t backlog)
{
    int64_t target = target_us(c, backlog);
    size_t fits;

    if (count == 0)
        return;
    fits = batch_target_size(&c->batch.target, target, c->batch.limit, count,
                             took_us);
    if (fits < c->batch.parked_listed / LISTED_PER_MESSAGE)
        fits = c->batch.parked_listed / LISTED_PER_MESSAGE;
    c->batch.limit = fits < c->env->batch ? fits : c->env->batch;
}

bool consumer_follows(const struct consumer *c, int64_t position)
{
    if (!consumer_runs(c) || c->replay.through != CHECKPOINT_NONE)
        return false;
    for (size_t i = 0; i < c->leases.count; i++)
        if (c->checkpoints.reached.position[c->leases.mine[i]] < position)
            return false;
    return c->leases.count > 0;
}

bool consumer_is_behind(const struct consumer *c, int64_t mark)
{
    /* Positions start at 1, so a mark of 0 means an empty topic. */
    for (int p = 0;
         mark > 0 && consumer_runs(c) && p < c->checkpoints.reached.partitions;
         p++)
        if (leases_hold(&c->leases, p) &&
            c->checkpoints.reached.position[p] < mark && !c->held.blocked[p])
            return true;
    return consumer_runs(c) && consumer_has_replayed(c);
}

void consumer_committed(struct consumer *c)
{
    c->checkpoints.saved_at = consumer_time(c->env);
    c->batch.halts = false;
    if (c->row.state == CONSUMER_HALTED)
        log_write(
            c->env->log, LOG_ERROR,
            &(struct log_about){.consumer = c->name.name, .topic = c->source},
            "halted with %s: fix the handler; the message is retried when you "
            "save it, restart the host or run `moontide resume %s`",
            halt_reason_word(c->row.halt_reason), c->name.name);
}

bool consumer_abandon(struct consumer *c)
{
    if (c->batch.halts) {
        c->row.state = CONSUMER_RUNNING;
        c->row.halt_reason = HALT_NONE;
    }
    c->batch.halts = c->batch.may_pipeline = false;
    alias_index_clear(&c->aliases);
    return applier_drop_cache(&c->applier);
}

bool consumer_has_replayed(const struct consumer *c)
{
    if (c->replay.through == CHECKPOINT_NONE)
        return false;
    for (size_t i = 0; i < c->leases.count; i++)
        if (c->checkpoints.reached.position[c->leases.mine[i]] <
            c->replay.through)
            return false;
    return true;
}

bool consumer_is_at(const struct consumer *c, const struct checkpoints *other)
{
    for (size_t i = 0; i < c->leases.count; i++) {
        int64_t p = c->leases.mine[i];

        if (other->position[p] != c->checkpoints.stored.position[p])
            return false;
    }
    return true;
}

int64_t consumer_lowest_stored(const struct consumer *c)
{
    int64_t lowest = INT64_MAX;

    for (size_t i = 0; i < c->leases.count; i++)
        if (c->checkpoints.stored.position[c->leases.mine[i]] < lowest)
            lowest = c->checkpoints.stored.position[c->leases.mine[i]];
    return lowest;
}

int64_t consumer_undelivered_after(const struct consumer *c)
{
    return c->retries.any ? CHECKPOINT_NONE : consumer_lowest_stored(c);
}

void consumer_keep_halt(struct consumer *c)
{
    c->declaration.keeps_halt = true;
}

void consumer_inherit(struct consumer *c, const struct consumer *prior,
                      bool prior_started)
{
    if (prior_started)
        c->batch.limit = prior->batch.limit;
    memcpy(c->recovery.at, prior->recovery.at,
           (size_t)c->leases.partitions * sizeof(*c->recovery.at));
    c->recovery.one_by_one = prior->recovery.one_by_one;
}

void consumer_limit_batch(struct consumer *c, size_t limit)
{
    if (limit < c->batch.limit)
        c->batch.limit = limit;
}

void consumer_check_release(struct consumer *c)
{
    c->declaration.unchecked |= c->declaration.outdated;
    c->declaration.outdated = false;
}

void consumer_join(struct consumer *c)
{
    c->declaration.joins = c->declaration.fingerprint != NULL;
}

void consumer_retry_one(struct consumer *c)
{
    c->retries.one_by_one = 1;
}

void consumer_isolate(struct consumer *c)
{
    if (c->batch.one_by_one == 0)
        c->batch.one_by_one = 1;
    if (c->retries.one_by_one == 0)
        c->retries.one_by_one = 1;
    c->batch.per_unit = true;
}
