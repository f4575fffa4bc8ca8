/*
 * Digest -- BLAKE2b of a sequence of texts, as a short string. Use it where
 * collisions must not happen. Partitions and maps use base/hash.h.
 */
#ifndef HOST_BASE_DIGEST_H
#define HOST_BASE_DIGEST_H

#include "base/attribute.h"
#include "base/text.h"

#include <sodium.h>
#include <stdint.h>

#define DIGEST_BYTES 18 /* 144 bits */
/** Characters in the text form: letters, digits, - and _. */
#define DIGEST_LEN 24

/** Plain data; it needs no freeing. */
struct digest {
    crypto_generichash_state state;
};

void digest_begin(struct digest *digest) NONNULL(1);

/** Adds a text with its length, so that "ab", "c" differs from "a", "bc". A
 * text whose .data is NULL differs from an empty text. */
void digest_text(struct digest *digest, struct text text) NONNULL(1);

void digest_integer(struct digest *digest, int64_t value) NONNULL(1);

/** Writes the digest and a NUL. Call digest_begin before reusing `digest`. */
void digest_end(struct digest *digest, char out[DIGEST_LEN + 1]) NONNULL(1, 2);

#endif
