/*
 * Erased values -- the texts that an erasure removed from events. Handlers copy
 * them into data of any shape, so those copies can only be found by value.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASED_VALUES_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASED_VALUES_H

#include "base/arena.h"
#include "base/json.h"
#include "base/map.h"
#include "driver/db/value.h"

/** Set `arena` and zero the rest. `items` has each value in several spellings:
 * plain, and with JSON escapes. */
struct erased_values {
    struct arena *arena;
    struct text *items;
    size_t count;
    struct map known;
};

/** Adds one item, unless it is too short to identify anybody. */
void erased_values_add_spelling(struct erased_values *values, struct text text);
/** Adds the strings and the long numbers of a JSON value, except `subject`. */
void erased_values_add_json(struct erased_values *values,
                            struct json_value json, struct text subject);
void erased_values_free(struct erased_values *values);

/** A list parameter for @holds, which selects every text that holds a value. It
 * may select all other texts too, so check them with erased_values_any. */
struct db_value erased_values_param(const struct erased_values *values);

/** Returns the first occurrence of `value`, or NULL. With `whole`, the
 * occurrence must not be a part of a longer word. */
const char *erased_values_locate(struct text text, struct text value,
                                 bool whole);
/** Whether the text holds items[index]. */
bool erased_values_holds(const struct erased_values *values, size_t index,
                         struct text text);
bool erased_values_any(const struct erased_values *values, struct text text);
/** Like erased_values_holds, but ignores the case of ASCII letters. */
bool erased_values_holds_any_case(const struct erased_values *values,
                                  size_t index, struct text text);

/** Returns the text with each value replaced by "***". It never grows. */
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
/** Whether a scalar is exactly one of the values. */
bool erased_values_is(const struct erased_values *values,
                      struct json_value value);

/** The longest part of a text that no JSON writer escapes; it may be empty. */
struct text erased_values_plain(struct text text);

#endif
