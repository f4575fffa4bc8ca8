#include "base/telemetry/busy_keys.h"

#include "base/hash.h"

static int64_t tag_of(uint64_t hash)
{
    return (int64_t)(hash % 251);
}

int64_t busy_keys_tag(struct text key)
{
    return tag_of(hash_fnv1a64(key));
}

void busy_keys_add(struct busy_keys *keys, struct text key,
                   struct busy_key seen)
{
    const uint64_t hash = hash_fnv1a64(key);
    struct busy_slot *slot = keys->slots;

    for (size_t i = 1; i < BUSY_KEYS_SLOTS && slot->hash != hash; i++)
        if (keys->slots[i].hash == hash || keys->slots[i].rank < slot->rank)
            slot = &keys->slots[i];
    slot->rank += seen.messages;
    slot->repeated = slot->hash == hash;
    if (slot->repeated)
        seen.messages += slot->key.messages;
    seen.tag = tag_of(hash);
    slot->hash = hash;
    slot->key = seen;
}

struct busy_key busy_keys_top(const struct busy_keys *keys)
{
    struct busy_key top = {.messages = 0};

    for (size_t i = 0; i < BUSY_KEYS_SLOTS; i++)
        if (keys->slots[i].repeated &&
            keys->slots[i].key.messages > top.messages)
            top = keys->slots[i].key;
    return top;
}
