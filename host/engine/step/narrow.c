/*
 * While messages keep arriving for a consumer that has caught up, partitions
 * without a message in the page advance only in memory. Their stored
 * checkpoints lag until a later page or a save writes them. The first page
 * after an idle period writes all checkpoints.
 *
 * Invariant: a checkpoint lags only behind messages of other partitions, so
 * reading those messages again applies nothing twice. If any message's
 * partition is unknown, the page keeps all partitions.
 *
 * Example: 8 partitions are at 100, and event 101 belongs to partition 3. The
 * transaction writes one checkpoint instead of 8. After a crash, the other
 * seven continue from 100, and ignore 101. A key function that now sent 101 to
 * partition 5 would apply it twice, so with a key function, checkpoints lag
 * only briefly, and only if its keys are stable and several workers share the
 * partitions.
 */
#include "engine/step/narrow.h"

#include "base/hash.h"
#include "base/sizes.h"
#include "engine/batch/alias.h"
#include "engine/batch/units.h"
#include "engine/core/observe.h"

/* To a program without the key function, a message for another partition looks
 * like lag. */
#define KEYED_LAG_US CLOCK_SECOND
#define PLAIN_LAG_US (60 * CLOCK_SECOND)

struct targets {
    bool *has_message; /* by partition */
    int partitions;
    bool keyless;    /* the key function gave the last message no key */
    int64_t counted; /* see poll.keyless */
};

bool narrow_lags(const struct consumer *c)
{
    for (size_t i = 0; c->live.narrowed_to > 0 && i < c->leases.count; i++)
        if (c->checkpoints.stored.position[c->leases.mine[i]] <
            c->live.narrowed_to)
            return true;
    return false;
}

/* A lagging partition may read a message again, and must then find the same
 * keys. Only a consumer with several workers relies on that already. A skipped
 * message must not reach the key function, which `may_pipeline` rules out. */
static bool keys_repeat(const struct consumer *c)
{
    return c->options.stable_key && !leases_hold_all(&c->leases) &&
           !alias_is_used(c) && c->batch.may_pipeline && !c->retries.any;
}

static bool may_lag(const struct consumer *c, int64_t now)
{
    if (!c->options.own_key)
        return now - c->live.narrowed_at < PLAIN_LAG_US;
    for (size_t i = 0; i < c->leases.count; i++)
        if (c->page.through -
                c->checkpoints.stored.position[c->leases.mine[i]] >
            SIZE(NARROW_KEYED_POSITIONS))
            return false;
    return keys_repeat(c) && now - c->live.narrowed_at < KEYED_LAG_US &&
           now - c->live.applied_at < CONSUMER_BUSY_US &&
           c->page.count <= (size_t)c->env->partitions;
}

static void add_target(void *arg, struct text key)
{
    struct targets *targets = arg;

    targets->keyless = false;
    targets->has_message[hash_partition(key, targets->partitions)] = true;
}

/* Returns false if a message has no known partition. */
static bool find_targets(struct consumer *c, const struct poll *poll,
                         struct targets *targets)
{
    struct failure failure;

    for (size_t i = 0; i < c->page.count; i++) {
        const struct message *m = &c->page.messages[i];

        if (c->options.own_key) {
            targets->keyless = true;
            if (c->applier.ops->keys(c->applier.self, m, 1, add_target, targets,
                                     &failure) != STATUS_OK)
                return false;
            targets->counted += targets->keyless &&
                                observe_counts_keyless(c, poll, m);
        } else if (message_is_unplaced(m) || m->partition < 0 ||
                   m->partition >= targets->partitions) {
            return false;
        } else {
            targets->has_message[m->partition] = true;
        }
    }
    /* Some checkpoint must show that the last message was read. */
    return !targets->keyless;
}

void narrow_poll(struct consumer *c, struct poll *poll)
{
    const int64_t now = clock_monotonic();
    const size_t size = (size_t)c->env->partitions * sizeof(bool);
    struct targets targets = {.partitions = c->env->partitions};
    size_t kept = 0;

    if (!narrow_lags(c))
        c->live.narrowed_at = now;
    if (!may_lag(c, now))
        return;
    targets.has_message = arena_alloc_zero(&c->arena, size);
    units_set_slot(c, poll->after);
    if (!find_targets(c, poll, &targets))
        return;
    for (size_t i = 0; i < poll->npartitions; i++)
        if (targets.has_message[poll->partitions[i]])
            poll->partitions[kept++] = poll->partitions[i];
    poll->narrowed = kept < poll->npartitions;
    poll->npartitions = kept;
    poll->keyless = poll->narrowed ? targets.counted : 0;
    if (poll->narrowed)
        c->live.narrowed_to = c->page.through;
}
