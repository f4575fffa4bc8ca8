/*
 * Busy keys -- finds the most frequent key in constant memory, with the
 * Space-Saving algorithm. A key may be personal data, so only its hash and the
 * position of one of its messages are kept.
 */
#ifndef HOST_BASE_TELEMETRY_BUSY_KEYS_H
#define HOST_BASE_TELEMETRY_BUSY_KEYS_H

#include "base/attribute.h"
#include "base/text.h"

#include <stdint.h>

#define BUSY_KEYS_SLOTS 8

struct busy_key {
    int64_t messages; /* 0: there is no such key */
    int64_t position, partition;
    int64_t tag; /* busy_keys_tag */
};

/** Initially zero. */
struct busy_keys {
    struct busy_slot {
        uint64_t hash;
        int64_t rank; /* includes the messages of the keys that it replaced */
        bool repeated;
        struct busy_key key;
    } slots[BUSY_KEYS_SLOTS];
};

/** One byte of the key's hash. It selects among the keys of one message, and is
 * too short to identify a person. */
int64_t busy_keys_tag(struct text key);

/** Counts a sample that represents `seen.messages` messages. */
void busy_keys_add(struct busy_keys *keys, struct text key,
                   struct busy_key seen) NONNULL(1);

/** The most frequent of the keys that were seen more than once. */
struct busy_key busy_keys_top(const struct busy_keys *keys) NONNULL(1);

#endif
