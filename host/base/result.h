/*
 * Result -- describes the members of a JSON object once. A type's function
 * lists them with the calls below. With a value, it writes the JSON. With a
 * zeroed value, it writes the shape for OpenAPI: JSON in which each value is a
 * word for its type (see lua/moontide/openapi_schema.lua).
 *
 * A key can end with "?" if the member may be absent, then with "|null". An
 * empty value (NULL, TEXT_NONE or the time 0) is written as null if the key
 * allows that, and otherwise omitted if the key has "?".
 */
#ifndef HOST_BASE_RESULT_H
#define HOST_BASE_RESULT_H

#include "base/attribute.h"
#include "base/buffer.h"
#include "base/uuid.h"

#include <stdint.h>

struct result;

struct result_type {
    const char *name; /* of the OpenAPI schema; NULL: the shape is inline */
    size_t size;
    void (*members)(struct result *r, const void *value);
    const void *arg; /* for a `members` that several types share */
    bool own_line;   /* in a list, each item starts a line */
    bool bare;       /* not an object, but its one member, whose key is "" */
};

#define RESULT(name_, type, members_)                                          \
    {                                                                          \
        .name = (name_), .size = sizeof(type), .members = (members_)           \
    }

/** A named or unnamed type, as an expression. */
#define RESULT_AS(name_, type, members_)                                       \
    (&(const struct result_type)RESULT(name_, type, members_))
#define RESULT_OF(type, members_) RESULT_AS(NULL, type, members_)

struct result {
    struct buffer *out;
    const void *context; /* for `members`; NULL for a shape */
    bool details;        /* whether result_details is true */
    /** Set to write a shape. It is called for each named type, whose shape is
     * then only its name. */
    void (*named)(void *arg, const char *name, const char *shape);
    void *arg;
    const void *plugins; /* for a shape: the features, which can add members */
    /* set by result_write */
    const struct result_type *type;
    bool first;
    bool literal; /* see result_name */
};

/** Appends the object, or its shape, to r->out. */
void result_write(const struct result *r, const struct result_type *type,
                  NULLABLE const void *value) NONNULL(1, 2);

/** Write an object that has no type, around calls for its members. */
struct result result_begin(struct buffer *out) NONNULL(1);
void result_end(struct result *r) NONNULL(1);

/** Guards members with "?". Both are always true for a shape. */
bool result_if(const struct result *r, bool present) NONNULL(1);
bool result_details(const struct result *r) NONNULL(1);

/** Invalid UTF-8, which another program may have stored, becomes '?'. */
void result_text(struct result *r, const char *key, struct text value)
    NONNULL(1, 2);
void result_string(struct result *r, const char *key,
                   NULLABLE const char *value) NONNULL(1, 2);
/** Its shape allows only this word. */
void result_constant(struct result *r, const char *key, const char *word)
    NONNULL(1, 2, 3);
void result_integer(struct result *r, const char *key, int64_t value)
    NONNULL(1, 2);
void result_integer_if(struct result *r, const char *key, bool known,
                       int64_t value) NONNULL(1, 2);
/** Has three decimals. A negative number is empty if the key allows that. */
void result_number(struct result *r, const char *key, double value)
    NONNULL(1, 2);
void result_bool(struct result *r, const char *key, bool value) NONNULL(1, 2);
void result_time(struct result *r, const char *key, int64_t time_us)
    NONNULL(1, 2);
void result_id(struct result *r, const char *key,
               NULLABLE const struct uuid *id) NONNULL(1, 2);
void result_texts(struct result *r, const char *key,
                  NULLABLE const struct text *items, size_t count)
    NONNULL(1, 2);
void result_integers(struct result *r, const char *key,
                     NULLABLE const int64_t *items, size_t count) NONNULL(1, 2);
void result_times(struct result *r, const char *key,
                  NULLABLE const int64_t *items, size_t count) NONNULL(1, 2);
void result_words(struct result *r, const char *key,
                  NULLABLE const char *const *items, size_t count)
    NONNULL(1, 2);
/** `items` ends with NULL, or is NULL. */
void result_strings(struct result *r, const char *key,
                    NULLABLE const char *const *items) NONNULL(1, 2);
/** JSON as it is stored. Invalid JSON is written as a string. */
void result_document(struct result *r, const char *key, struct text json)
    NONNULL(1, 2);
/** JSON that is known to be valid. */
void result_json(struct result *r, const char *key, struct text json)
    NONNULL(1, 2);
void result_object(struct result *r, const char *key,
                   const struct result_type *type, NULLABLE const void *value)
    NONNULL(1, 2, 3);
void result_list(struct result *r, const char *key,
                 const struct result_type *type, NULLABLE const void *items,
                 size_t count) NONNULL(1, 2, 3);
/** A list whose items were written earlier, each with result_add. */
void result_added(struct result *r, const char *key,
                  const struct result_type *type, struct text items)
    NONNULL(1, 2, 3);
void result_add(struct buffer *items, const struct result_type *type,
                const void *value) NONNULL(1, 2, 3);
/** An object with any keys. The type's function writes one member per item, and
 * passes its key through result_name. */
void result_map(struct result *r, const char *key,
                const struct result_type *type, NULLABLE const void *items,
                size_t count) NONNULL(1, 2, 3);
const char *result_name(struct result *r, NULLABLE const char *name) NONNULL(1);

/** Starts any other member. If the result is true, the caller appends the
 * value to r->out. `shape` is a word such as "integer", or JSON. */
bool result_member(struct result *r, const char *key, const char *shape,
                   bool empty) NONNULL(1, 2, 3);

#endif
