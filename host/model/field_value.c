#include "model/field_value.h"

#include "base/buffer.h"
#include "base/clock.h"
#include "base/json.h"
#include "store/input/json_id.h"

#include <math.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

/* --- textual types -------------------------------------------------------- */

/* Padded base64 of RFC 4648. Unused bits before the padding may be set, which
 * libsodium rejects, so the padding is decoded as zero digits and dropped. */
static bool decode_base64(struct text text, struct arena *arena,
                          struct text *out)
{
    unsigned char *bytes = arena_alloc(arena, text.len + 1);
    size_t padding = 0;
    size_t len = 0;
    char last[4];

    *out = (struct text){(const char *)bytes, 0};
    if (text.len == 0 || text.len % 4 != 0)
        return text.len == 0;
    /* libsodium 1.0.18 reads bytes above 127 as the digit '/' */
    for (size_t i = 0; i < text.len; i++)
        if ((unsigned char)text.data[i] > 127)
            return false;
    memcpy(last, text.data + text.len - 4, 4);
    for (; padding < 2 && last[3 - padding] == '='; padding++)
        last[3 - padding] = 'A';
    if (sodium_base642bin(bytes, text.len, text.data, text.len - 4, NULL, &len,
                          NULL,
                          sodium_base64_VARIANT_ORIGINAL_NO_PADDING) != 0 ||
        sodium_base642bin(bytes + len, 3, last, 4, NULL, NULL, NULL,
                          sodium_base64_VARIANT_ORIGINAL_NO_PADDING) != 0)
        return false;
    out->len = len + 3 - padding;
    return true;
}

static bool is_word(const char *const *words, struct text text)
{
    for (; *words != NULL; words++)
        if (text_equal(text, text_of(*words)))
            return true;
    return false;
}

const char *field_value_words(const struct declaration_field *field,
                              struct arena *arena)
{
    struct buffer list = BUFFER_EMPTY;
    const char *copy;

    buffer_append_string(&list, "one of ");
    for (size_t i = 0; field->values[i] != NULL; i++)
        buffer_printf(&list, "%s%s", i > 0 ? ", " : "", field->values[i]);
    copy = arena_string(arena, buffer_text(&list));
    buffer_free(&list);
    return copy;
}

static bool is_date(struct text text)
{
    char instant[CLOCK_TEXT_SIZE] = "YYYY-MM-DDT00:00:00Z";
    int64_t us;

    if (text.len != 10)
        return false;
    memcpy(instant, text.data, 10);
    return clock_parse(text_of(instant), &us, NULL) == STATUS_OK;
}

enum canonical_kind field_value_kind(const struct declaration_field *field)
{
    switch (field->type) {
    case FIELD_TIMESTAMP:
        return CANONICAL_TIMESTAMP;
    case FIELD_TIME:
        return CANONICAL_TIME;
    case FIELD_UUID:
        return CANONICAL_UUID;
    case FIELD_DECIMAL:
        return CANONICAL_DECIMAL;
    default:
        return CANONICAL_NONE;
    }
}

int field_value_max(const struct declaration_field *field, bool strict)
{
    return strict && field->type == FIELD_TEXT && field->max == 0
               ? FIELD_VALUE_TEXT_MAX
               : field->max;
}

bool field_value_canonical(const struct declaration_field *field,
                           struct text text, char out[CANONICAL_SIZE])
{
    return field->type == FIELD_DECIMAL
               ? canonical_decimal(text, field->precision, field->scale, out)
               : canonical_text(field_value_kind(field), text, out);
}

bool field_value_from_text(const struct declaration_field *field,
                           struct text text, struct arena *arena,
                           struct db_value *value, const char **wants)
{
    char canonical[CANONICAL_SIZE];
    struct text bytes;
    struct uuid uuid;
    int64_t us;

    *wants = "UTF-8 text without NUL";
    if (!text_utf8_valid(text) || memchr(text.data, '\0', text.len) != NULL)
        return false;
    switch (field->type) {
    case FIELD_ENUM:
        if (!is_word(field->values, text)) {
            *wants = field_value_words(field, arena);
            return false;
        }
        break;
    case FIELD_DECIMAL:
        *wants = "a decimal as a string";
        if (!canonical_decimal(text, field->precision, field->scale, canonical))
            return false;
        *value = db_decimal(arena_copy(arena, text_of(canonical)));
        return true;
    case FIELD_DATE:
        *wants = "a date YYYY-MM-DD";
        if (!is_date(text))
            return false;
        break;
    case FIELD_TIME:
        *wants = "a time HH:MM:SS";
        if (!canonical_text(CANONICAL_TIME, text, canonical))
            return false;
        text = text_of(canonical);
        break;
    case FIELD_TIMESTAMP:
        *wants = "an RFC 3339 time";
        if (clock_parse(text, &us, NULL) != STATUS_OK)
            return false;
        *value = db_timestamp(us);
        return true;
    case FIELD_UUID:
        *wants = "a UUID";
        if (!uuid_parse(text, &uuid))
            return false;
        *value = db_uuid(uuid);
        return true;
    case FIELD_BYTES:
        *wants = "bytes as base64 text";
        if (!decode_base64(text, arena, &bytes))
            return false;
        *value = db_bytes(bytes);
        return true;
    case FIELD_TEXT:
        if (field->max > 0 && text_utf8_length(text) > (size_t)field->max) {
            char limit[48];

            snprintf(limit, sizeof(limit), "text of at most %d characters",
                     field->max);
            *wants = arena_string(arena, text_of(limit));
            return false;
        }
        break;
    case FIELD_INTEGER:
    case FIELD_DOUBLE:
    case FIELD_BOOLEAN:
        break;
    case FIELD_LIST:
    case FIELD_SET:
    case FIELD_RECORD: /* these have no text form */
        return false;
    }
    *value = db_text_value(arena_copy(arena, text));
    return true;
}

/* --- any type
 * ----------------------------------------------------------------- */

static bool parse_double(struct text text, double *value)
{
    char digits[64], *end;
    struct json_value json;

    if (text.len == 0 || text.len >= sizeof(digits) ||
        json_check(text, NULL, NULL) != STATUS_OK)
        return false;
    json = json_first(text);
    if (json.kind != JSON_NUMBER)
        return false;
    memcpy(digits, text.data, text.len);
    digits[text.len] = '\0';
    *value = strtod(digits, &end);
    return *end == '\0' && isfinite(*value);
}

static bool parse_integer(struct text text, int64_t *value)
{
    struct json_value json;

    if (json_check(text, NULL, NULL) != STATUS_OK)
        return false;
    json = json_first(text);
    return json.kind == JSON_NUMBER && json_decode_int64(json, value);
}

enum status field_value_parse(const struct declaration_field *field,
                              struct text text, struct arena *arena,
                              struct db_value *value, struct diag *diag)
{
    const char *wants;
    int64_t integer;
    double number;
    bool good;

    switch (field->type) {
    case FIELD_INTEGER:
        wants = "an integer of 64 bits";
        good = parse_integer(text, &integer);
        if (good)
            *value = db_integer(integer);
        break;
    case FIELD_DOUBLE:
        wants = "a number";
        good = parse_double(text, &number);
        if (good)
            *value = db_number(number);
        break;
    case FIELD_BOOLEAN:
        wants = "true or false";
        good = text_equal(text, TEXT_LITERAL("true")) ||
               text_equal(text, TEXT_LITERAL("false"));
        if (good)
            *value = db_boolean(text.data[0] == 't');
        break;
    default:
        good = field_value_from_text(field, text, arena, value, &wants);
    }
    if (good)
        return STATUS_OK;
    if (field->type == FIELD_DECIMAL)
        return diag_set(diag, STATUS_INVALID,
                        "field '%s' takes a decimal with at most %d digits "
                        "before the point and %d after it, not '" TEXT_FORMAT
                        "'",
                        field->name, field->precision - field->scale,
                        field->scale, TEXT_ARGS(text));
    return diag_set(diag, STATUS_INVALID,
                    "field '%s' takes %s, not '" TEXT_FORMAT "'", field->name,
                    wants, TEXT_ARGS(text));
}

enum status field_value_parse_given(const struct declaration_field *field,
                                    struct text text, struct arena *arena,
                                    struct db_value *value, struct diag *diag)
{
    const int64_t exact = INT64_C(1) << 53;
    struct buffer digits = BUFFER_EMPTY;
    int64_t integer;
    const bool whole = field->type == FIELD_INTEGER &&
                       json_check(text, NULL, NULL) == STATUS_OK &&
                       json_first(text).kind == JSON_NUMBER &&
                       parse_integer(json_id(json_first(text), &digits),
                                     &integer) &&
                       integer >= -exact && integer <= exact;

    buffer_free(&digits);
    if (!whole)
        return field_value_parse(field, text, arena, value, diag);
    *value = db_integer(integer);
    return STATUS_OK;
}
