/*
 * JSON -- strict checking and reading of JSON text, and writing it, without
 * Lua. RFC 8259 with UTF-8 only; lone surrogates (raw or escaped) are refused,
 * because no path downstream could carry them; an escaped NUL is allowed.
 * The Lua side of JSON is script/value/json_codec.h.
 */
#ifndef HOST_BASE_JSON_H
#define HOST_BASE_JSON_H

#include "base/attribute.h"
#include "base/buffer.h"
#include "base/status.h"
#include "base/text.h"

#include <stdint.h>

#define JSON_DEPTH_MAX 512 /* nesting that is checked, decoded and encoded */

enum json_kind {
    JSON_OBJECT,
    JSON_ARRAY,
    JSON_STRING,
    JSON_NUMBER,
    JSON_TRUE,
    JSON_FALSE,
    JSON_NULL,
};

/** One value inside text that json_check has accepted. */
struct json_value {
    enum json_kind kind;
    struct text raw; /* its exact bytes, quotes and brackets included */
};

/**
 * Checks that `t` is one JSON value with nothing but white space around it.
 * INVALID says why and at which byte offset (0-based, also in *offset, which
 * may be NULL).
 */
enum status json_check(struct text t, NULLABLE size_t *offset,
                       NULLABLE struct diag *diag) MUST_CHECK;

/** Like json_check, for an object that wraps payloads. The outer object does
 * not count toward JSON_DEPTH_MAX. */
enum status json_check_envelope(struct text t, NULLABLE size_t *offset,
                                NULLABLE struct diag *diag) MUST_CHECK;

/**
 * Checks an object and finds the raw value of its last member called `name`, in
 * one pass. Returns false if that member is missing or not a scalar. It also
 * returns false for cases that need a full decoder: invalid text, escaped
 * names, deep nesting and numbers that might overflow.
 */
bool json_find_scalar(struct text t, struct text name, struct text *raw)
    NONNULL(3);

/** First value of checked text (white space skipped). */
struct json_value json_first(struct text t);

/** Walks the members of a checked object. */
struct json_members {
    const char *at;
    const char *end;
};
struct json_members json_members_of(struct json_value object);
/** Reads the next member, or returns false at the end. `key` is decoded into
 * `scratch` when it has escapes. */
bool json_members_next(struct json_members *members, struct buffer *scratch,
                       struct text *key, struct json_value *value)
    NONNULL(1, 2, 3, 4);

/** Reads the next item of a checked array, or the value of the next member of a
 * checked object. Returns false at the end. `items` comes from
 * json_members_of. */
bool json_items_next(struct json_members *items, struct json_value *value)
    NONNULL(1, 2);

/** Finds the last member called `name`, which is the one that a handler sees.
 * Returns false if there is none, or if `object` is another kind of value. */
bool json_find(struct json_value object, struct text name,
               struct json_value *value) NONNULL(3);

/** Decodes the string value `v` to `out` (appended). It may contain NUL. */
void json_decode_string(struct json_value v, struct buffer *out) NONNULL(2);

/** Reads a number without fraction or exponent as an int64. Returns false for
 * any other value. */
bool json_decode_int64(struct json_value v, int64_t *out) NONNULL(2);

/** The integer `name` in an object, whose text need not be checked. Returns 0
 * if there is none. */
int64_t json_integer_member(struct text t, const char *name) NONNULL(2);

/** Appends `t` (any valid UTF-8) as a JSON string with quotes. */
void json_write_string(struct buffer *out, struct text t) NONNULL(1);
/** Appends `"key":` (preceded by a comma unless *first; clears *first). */
void json_write_key(struct buffer *out, bool *first, const char *key)
    NONNULL(1, 2, 3);

#endif
