/*
 * Canonical text -- one spelling for each timestamp, time of day, UUID and
 * decimal, so that equal values have equal text. Stored digests depend on these
 * forms, so they must not change.
 */
#ifndef HOST_BASE_CANONICAL_H
#define HOST_BASE_CANONICAL_H

#include "base/attribute.h"
#include "base/status.h"
#include "base/text.h"

#define CANONICAL_DIGITS 65 /* the largest precision of a decimal */
#define CANONICAL_SIZE   80 /* for any canonical text and its NUL */

enum canonical_kind {
    CANONICAL_NONE,      /* the value is compared as exact text */
    CANONICAL_TIMESTAMP, /* 2030-01-02T09:00:00.000000Z */
    CANONICAL_TIME,      /* 09:00:00 or 09:00:00.5 */
    CANONICAL_UUID,      /* in lower case */
    CANONICAL_DECIMAL,   /* -1.5, without a plus sign or needless zeros */
};

/** Returns "timestamp", "time", "uuid" or "decimal", or "" for NONE. */
const char *canonical_word(enum canonical_kind kind);

/** The inverse of canonical_word. Any other word gives CANONICAL_NONE. */
enum canonical_kind canonical_kind_of(struct text word);

/**
 * Writes the canonical text of a value. Like a column, it drops the digits of
 * a second after the sixth. Returns false if `text` is not a value of that
 * kind, and always for CANONICAL_NONE.
 */
bool canonical_text(enum canonical_kind kind, struct text text,
                    char out[CANONICAL_SIZE]) MUST_CHECK NONNULL(3);

/**
 * Writes a decimal with exactly `scale` places, as its column returns it.
 * Returns false if `text` is not [+-]digits[.digits] or does not fit.
 */
bool canonical_decimal(struct text text, int precision, int scale,
                       char out[CANONICAL_SIZE]) MUST_CHECK NONNULL(4);

#endif
