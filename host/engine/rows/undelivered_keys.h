/*
 * Undelivered keys -- the in-memory set of keys and partitions that a
 * consumer's undelivered messages block. Later messages for them are recorded
 * as undelivered instead of being applied. The rows are in
 * engine/rows/undelivered.h.
 */
#ifndef HOST_ENGINE_ROWS_UNDELIVERED_KEYS_H
#define HOST_ENGINE_ROWS_UNDELIVERED_KEYS_H

#include "base/arena.h"
#include "base/map.h"
#include "driver/db/db.h"

/** The treatment of a key's later messages. */
enum key_hold {
    KEY_FREE,
    KEY_WAITS, /* later messages are recorded as WAITING */
    KEY_DEAD,  /* later messages are recorded as DEAD_LETTER_KEY */
};

/** The blocked keys and partitions. */
struct undelivered_keys {
    struct arena arena;
    struct map keys; /* key -> enum key_hold; "" stands for no key */
    bool *blocked;   /* per partition: blocked by a message with unknown keys */
    int partitions;
};

void undelivered_keys_init(struct undelivered_keys *keys, int partitions);

/** Replaces the set with the one in the database. */
enum status undelivered_keys_read(struct db *db, const char *consumer_id,
                                  const char *source,
                                  struct undelivered_keys *keys,
                                  struct diag *diag) MUST_CHECK;
/** Blocks a key, or releases it with KEY_FREE. */
void undelivered_keys_hold(struct undelivered_keys *keys, struct text key,
                           enum key_hold hold);
enum key_hold undelivered_keys_held(const struct undelivered_keys *keys,
                                    struct text key);
void undelivered_keys_clear(struct undelivered_keys *keys);
void undelivered_keys_free(struct undelivered_keys *keys);

#endif
