#include "model/effect/chain_watch.h"

#include "base/hash.h"
#include "base/json.h"
#include "base/memory.h"

#define SLOTS 2048
/* Low enough for a worker that sees only a part of a chain. */
#define FIRST_SUSPICION 64

struct slot {
    uint64_t correlation; /* its hash */
    int64_t count, suspect_at;
    uint32_t round;
    uint32_t credit; /* collisions that the entry survives */
};

struct chain_watch {
    struct slot *slots; /* allocated on first use */
    uint32_t round;
    bool suspects;
    struct chain_suspect suspect;
    struct slot suspected; /* a copy of its slot */
};

struct chain_watch *chain_watch_new(void)
{
    return mem_alloc(sizeof(struct chain_watch));
}

void chain_watch_free(struct chain_watch *watch)
{
    buffer_free(&watch->suspect.type);
    buffer_free(&watch->suspect.consumer);
    mem_free(watch->slots);
    mem_free(watch);
}

/* Returns NULL if this round is counted, or a busier id has the slot. */
static struct slot *count(struct chain_watch *watch, uint64_t correlation)
{
    struct slot *slot;

    if (watch->slots == NULL)
        watch->slots = mem_alloc(SLOTS * sizeof(*slot));
    slot = &watch->slots[correlation % SLOTS];
    if (slot->correlation != correlation) {
        if (slot->credit > 0 && --slot->credit > 0)
            return NULL;
        *slot = (struct slot){.correlation = correlation,
                              .suspect_at = FIRST_SUSPICION};
    } else if (slot->round == watch->round) {
        return NULL;
    }
    slot->round = watch->round;
    slot->credit += slot->credit < FIRST_SUSPICION;
    slot->count++;
    return slot;
}

void chain_watch_see(struct chain_watch *watch, const char *consumer,
                     const struct message *cause)
{
    const struct slot *slot;
    struct json_value correlation;

    if (cause->metadata.data == NULL ||
        json_check(cause->metadata, NULL, NULL) != STATUS_OK ||
        !json_find(json_first(cause->metadata), TEXT_LITERAL("correlation_id"),
                   &correlation))
        return;
    slot = count(watch, hash_fnv1a64(correlation.raw));
    if (slot == NULL || slot->count < slot->suspect_at || watch->suspects)
        return;
    watch->suspects = true;
    watch->suspected = *slot;
    watch->suspect.id = cause->id;
    buffer_append_string(&watch->suspect.consumer, consumer);
    buffer_append_text(&watch->suspect.type, cause->type);
}

const struct chain_suspect *chain_watch_round(struct chain_watch *watch)
{
    watch->round++;
    return watch->suspects ? &watch->suspect : NULL;
}

/* The next measurement is due when the chain should reach the limit at its pace
 * so far. An endless one is measured again, so that its note does not expire.
 */
void chain_watch_measured(struct chain_watch *watch, int hops)
{
    const struct slot *then = &watch->suspected;
    struct slot *slot = &watch->slots[then->correlation % SLOTS];
    int64_t wait = ((CHAIN_HOPS - hops) * then->count + hops - 1) / hops;

    if (wait == 0 || wait > CHAIN_HOPS)
        wait = CHAIN_HOPS;
    if (slot->correlation == then->correlation)
        slot->suspect_at = then->count + wait;
    watch->suspects = false;
    buffer_clear(&watch->suspect.consumer);
    buffer_clear(&watch->suspect.type);
}
