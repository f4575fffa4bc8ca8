/*
 * Rebuilt keys -- the read models that this process has written during a
 * replay, each with the message_id of its latest write. A stored row with that
 * id belongs to the replay, even if the outcome of its commit was lost. Other
 * rows need an epoch lookup (model/projection/projection_slots.c).
 */
#ifndef HOST_MODEL_PROJECTION_REBUILT_KEYS_H
#define HOST_MODEL_PROJECTION_REBUILT_KEYS_H

#include "base/arena.h"
#include "base/map.h"
#include "base/uuid.h"

#include <stdbool.h>

/** Zero-initialize. The fields are private. */
struct rebuilt_keys {
    struct map keys; /* key -> index in ids */
    struct uuid *ids;
    size_t capacity;
    struct arena arena;
    int64_t epoch;
};

/** Forgets all keys if the replay's epoch has changed. */
void rebuilt_keys_begin(struct rebuilt_keys *made, int64_t epoch);
/** Remembers a key, unless the set is full. */
void rebuilt_keys_remember(struct rebuilt_keys *made, struct text key,
                           const struct uuid *message_id);
bool rebuilt_keys_has(const struct rebuilt_keys *made, struct text key,
                      const struct uuid *message_id);
void rebuilt_keys_free(struct rebuilt_keys *made);

#endif
