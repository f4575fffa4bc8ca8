/*
 * JSON members -- writes one key and value of a message or a stored document,
 * without changing its text. Results use base/result.h instead. *first is as
 * for json_write_key. A missing value is written as null.
 */
#ifndef HOST_BASE_JSON_MEMBER_H
#define HOST_BASE_JSON_MEMBER_H

#include "base/attribute.h"
#include "base/buffer.h"
#include "base/text.h"
#include "base/uuid.h"

#include <stdbool.h>
#include <stdint.h>

/** Writes a string of valid UTF-8, or null if value.data is NULL. */
void json_member_text(struct buffer *out, bool *first, const char *key,
                      struct text value) NONNULL(1, 2, 3);
void json_member_string(struct buffer *out, bool *first, const char *key,
                        NULLABLE const char *value) NONNULL(1, 2, 3);

void json_member_int64(struct buffer *out, bool *first, const char *key,
                       int64_t value) NONNULL(1, 2, 3);
void json_member_bool(struct buffer *out, bool *first, const char *key,
                      bool value) NONNULL(1, 2, 3);

/** Writes the time as formatted by clock_format. */
void json_member_time(struct buffer *out, bool *first, const char *key,
                      int64_t time_us) NONNULL(1, 2, 3);

/** Writes null when `id` is NULL. */
void json_member_id(struct buffer *out, bool *first, const char *key,
                    NULLABLE const struct uuid *id) NONNULL(1, 2, 3);

/** Copies `json`, which must be valid JSON. Writes null if json.data is
 * NULL. */
void json_member_raw(struct buffer *out, bool *first, const char *key,
                     struct text json) NONNULL(1, 2, 3);

/** Like json_member_raw, for text that may have been edited by hand. Invalid
 * JSON is written as a string. */
void json_member_document(struct buffer *out, bool *first, const char *key,
                          struct text json) NONNULL(1, 2, 3);

#endif
