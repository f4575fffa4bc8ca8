/*
 * UUID -- 16 bytes, their text form, and versions 5 and 7 (RFC 9562).
 */
#ifndef HOST_BASE_UUID_H
#define HOST_BASE_UUID_H

#include "base/attribute.h"
#include "base/text.h"

#include <stdint.h>

#define UUID_TEXT_LEN 36

struct uuid {
    uint8_t bytes[16];
};

/**
 * Generates version 7 ids that increase within one source, even if the clock
 * stops or goes back. Starts as all zeros, and is not thread-safe. A forked
 * child needs its own source, or it would repeat its parent's random bits.
 */
struct uuid_source {
    int64_t last_ms;
    uint32_t counter;  /* 18 bits of rand_a and the top of rand_b */
    uint64_t pool[32]; /* random words from getrandom, used up one by one */
    unsigned left;
};

/** Time-ordered id for `now_us` (microseconds since 1970, UTC). */
struct uuid uuid_v7(struct uuid_source *source, int64_t now_us) NONNULL(1);

/** Derives the fixed id of a name within a namespace. */
struct uuid uuid_v5(const struct uuid *space, struct text name) NONNULL(1);

/**
 * Accepts 8-4-4-4-12 hex digits in either case, nothing else (no braces, no
 * missing dashes). False leaves *uuid alone.
 */
bool uuid_parse(struct text t, struct uuid *uuid) NONNULL(2);

/** Writes 36 lower-case characters and a NUL. */
void uuid_format(const struct uuid *uuid, char out[UUID_TEXT_LEN + 1])
    NONNULL(1, 2);

NONNULL(1, 2)
static inline bool uuid_equal(const struct uuid *a, const struct uuid *b)
{
    return memcmp(a->bytes, b->bytes, sizeof(a->bytes)) == 0;
}

/** Returns the id's 16 bytes, for use as a map key. */
NONNULL(1)
static inline struct text uuid_bytes(const struct uuid *id)
{
    return (struct text){(const char *)id->bytes, sizeof(id->bytes)};
}

/** If `text` is a UUID with letters, writes its other usual spelling: capitals
 * for lower case, and otherwise lower case. */
bool uuid_twin(struct text text, char twin[UUID_TEXT_LEN + 1]) NONNULL(2);

#endif
