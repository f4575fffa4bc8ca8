/*
 * Made anew -- which read models a replay has written, as far as one process
 * knows: each with the message_id of its newest write. A stored row that has
 * it belongs to the replay, whatever became of the batch that wrote it; of
 * others their epoch is asked for (model/projection/projection.c).
 */
#ifndef HOST_MODEL_PROJECTION_REBUILT_KEYS_H
#define HOST_MODEL_PROJECTION_REBUILT_KEYS_H

#include "base/arena.h"
#include "base/map.h"
#include "base/uuid.h"

#include <stdbool.h>

/** All zero at first. Fields are for made_anew.c. */
struct rebuilt_keys {
    struct map keys; /* key -> place in ids */
    struct uuid *ids;
    size_t capacity;
    struct arena arena;
    int64_t epoch;
};

/** Forgets all when the replay is another one than before. */
void rebuilt_keys_begin(struct rebuilt_keys *made, int64_t epoch);
/** Of very many keys only the first ones are remembered. */
void rebuilt_keys_remember(struct rebuilt_keys *made, struct text key,
                           const struct uuid *message_id);
bool rebuilt_keys_has(const struct rebuilt_keys *made, struct text key,
                      const struct uuid *message_id);
void rebuilt_keys_free(struct rebuilt_keys *made);

#endif
