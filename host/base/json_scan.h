/*
 * JSON scan -- finds the next byte of a string that needs special handling,
 * eight bytes at a time. Only JSON readers and writers use it.
 */
#ifndef HOST_BASE_JSON_SCAN_H
#define HOST_BASE_JSON_SCAN_H

#include "base/attribute.h"

#include <stdint.h>
#include <string.h>

_Static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__,
               "the first byte of a word is its lowest");

#define JSON_SCAN_EVERY(byte) (UINT64_C(0x0101010101010101) * (byte))
#define JSON_SCAN_HIGH        JSON_SCAN_EVERY(0x80)

/* Sets the high bit of each byte of `word` that is a quote, backslash or
 * control character. Only the lowest flag is reliable, because a borrow can
 * falsely flag bytes above a real match. Non-ASCII bytes are never marked. */
static inline uint64_t json_scan_hits(uint64_t word)
{
    uint64_t quote = word ^ JSON_SCAN_EVERY('"');
    uint64_t slash = word ^ JSON_SCAN_EVERY('\\');

    return (((word - JSON_SCAN_EVERY(0x20)) & ~word) |
            ((quote - JSON_SCAN_EVERY(1)) & ~quote) |
            ((slash - JSON_SCAN_EVERY(1)) & ~slash)) &
           JSON_SCAN_HIGH;
}

/** The first quote, backslash or control character in `at` to `end`. */
NONNULL(1, 2)
static inline const char *json_scan_special(const char *at, const char *end)
{
    while (end - at >= 8) {
        uint64_t word;
        uint64_t flags;

        memcpy(&word, at, 8);
        flags = json_scan_hits(word);
        if (flags != 0)
            return at + (__builtin_ctzll(flags) >> 3);
        at += 8;
    }
    while (at < end && (unsigned char)*at >= 0x20 && *at != '"' && *at != '\\')
        at++;
    return at;
}

/** Like json_scan_special, but also stops at non-ASCII bytes. */
NONNULL(1, 2)
static inline const char *json_scan_special_or_high(const char *at,
                                                    const char *end)
{
    while (end - at >= 8) {
        uint64_t word;
        uint64_t flags;

        memcpy(&word, at, 8);
        flags = json_scan_hits(word) | (word & JSON_SCAN_HIGH);
        if (flags != 0)
            return at + (__builtin_ctzll(flags) >> 3);
        at += 8;
    }
    while (at < end && (unsigned char)*at >= 0x20 && *at != '"' &&
           *at != '\\' && (*at & 0x80) == 0)
        at++;
    return at;
}

#endif
