/*
 * Erased values -- the texts that an erasure removed from events, as keyed
 * digests. A request stores the digests until it is done, so every run finds
 * the same copies.
 *
 * A search ignores case and JSON escapes. A value of under six bytes matches
 * only as a whole word.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASED_VALUES_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASED_VALUES_H

#include "base/arena.h"
#include "base/json.h"

#include <locale.h>
#include <sodium.h>

#define ERASED_SHORTEST    3 /* bytes of a searched value */
#define ERASED_DISTINCTIVE 6 /* bytes from which it matches inside a word */

struct erased_key {
    unsigned char bytes[crypto_shorthash_KEYBYTES];
    struct text subject; /* case-folded; a match inside it does not count */
    locale_t letters;
};

struct erased_value {
    const struct erased_key *key;
    uint64_t digest;
    uint32_t len;
    uint32_t hint; /* a few bits from its start, which spare most digests */
    bool word;     /* it is only a word of a value */
    bool plain;    /* it was written like the name of a JSON member */
    size_t next;
};

/** Set `arena` and `key`, and zero the rest. Without a key, the set takes only
 * the items of other sets. */
struct erased_values {
    struct arena *arena;
    const struct erased_key *key;
    struct erased_value *items;
    size_t count;
    size_t *chains;
    bool words; /* searches find the words of values too */
};

/** `secret` has at least 16 bytes. FAILED without the locale C.UTF-8. */
enum status erased_key_open(struct erased_key *key, struct text secret,
                            struct text subject, struct arena *arena,
                            struct diag *diag) MUST_CHECK;
void erased_key_close(struct erased_key *key);

/** Adds a value and its words, unless it is too short to identify anybody. */
void erased_values_add(struct erased_values *values, struct text text);
/** Adds the strings and the long numbers of a JSON value. */
void erased_values_add_json(struct erased_values *values,
                            struct json_value json);
void erased_values_add_item(struct erased_values *values,
                            const struct erased_value *item);
void erased_values_add_all(struct erased_values *values,
                           const struct erased_values *more);
/** Adds those of `all` that the text holds. */
void erased_values_add_held(struct erased_values *values,
                            const struct erased_values *all, struct text text);
bool erased_values_has(const struct erased_values *values,
                       const struct erased_value *item);

/** Appends a line for each item. */
void erased_values_write(const struct erased_values *values,
                         struct buffer *out);
/** Adds the items of such lines, and appends all other lines to `rest`, which
 * may be NULL. */
void erased_values_read(struct erased_values *values, struct text lines,
                        struct buffer *rest);

/** `match` is a part of the searched text. */
typedef void (*erased_match_fn)(void *arg, const struct erased_value *item,
                                struct text match);

/** Visits the matches, some of them twice, and returns the number of visits.
 * `fn` may be NULL. */
size_t erased_values_find(const struct erased_values *values, struct text text,
                          erased_match_fn fn, void *arg);

static inline bool erased_values_any(const struct erased_values *values,
                                     struct text text)
{
    return erased_values_find(values, text, NULL, NULL) > 0;
}

/** Returns the text with each value replaced by "***". */
struct text erased_values_redact(const struct erased_values *values,
                                 struct text text);

/** Whether a scalar of checked JSON holds a value. Member names do not count.
 */
bool erased_values_in_json(const struct erased_values *values,
                           struct text json);
/** Redacts the scalars of checked JSON. A number that is a value becomes null.
 */
struct text erased_values_redact_json(const struct erased_values *values,
                                      struct text json);
/** Whether a text is one of the values, and nothing else. */
bool erased_values_equal(const struct erased_values *values, struct text text);
/** The same for a scalar. */
bool erased_values_is(const struct erased_values *values,
                      struct json_value value);

/** Returns the first exact occurrence of `value`, or NULL. With `whole`, the
 * occurrence must not be a part of a longer word. */
const char *erased_values_locate(struct text text, struct text value,
                                 bool whole);

/** The longest part of a text that no JSON writer escapes; it may be empty. */
struct text erased_values_plain(struct text text);

#endif
