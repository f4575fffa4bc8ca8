#include "base/telemetry/otlp.h"

#include "base/json.h"

#include <inttypes.h>

void otlp_string(struct buffer *out, struct text value)
{
    char clean[OTLP_TEXT_MAX + sizeof("...")];

    text_clean(value, clean, OTLP_TEXT_MAX + 1);
    if (value.len > OTLP_TEXT_MAX)
        memcpy(clean + strlen(clean), "...", sizeof("..."));
    json_write_string(out, text_of(clean));
}

static void write_key(struct buffer *out, const char *key)
{
    if (out->data[out->len - 1] != '[')
        buffer_append_char(out, ',');
    buffer_append_string(out, "{\"key\":");
    otlp_string(out, text_of(key));
}

void otlp_text_attribute(struct buffer *out, const char *key, struct text value)
{
    write_key(out, key);
    buffer_append_string(out, ",\"value\":{\"stringValue\":");
    otlp_string(out, value);
    buffer_append_string(out, "}}");
}

void otlp_integer_attribute(struct buffer *out, const char *key, int64_t value)
{
    write_key(out, key);
    buffer_printf(out, ",\"value\":{\"intValue\":\"%" PRId64 "\"}}", value);
}

/* Protobuf's JSON mapping allows two spellings of each name. */
static struct json_value member(struct json_value object, const char *name,
                                const char *other_name)
{
    struct json_value found = {JSON_NULL, TEXT_LITERAL("null")}, value;
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct text key;

    if (object.kind != JSON_OBJECT)
        return found;
    members = json_members_of(object);
    while (json_members_next(&members, &scratch, &key, &value))
        if (text_equal(key, text_of(name)) ||
            text_equal(key, text_of(other_name)))
            found = value;
    buffer_free(&scratch);
    return found;
}

int64_t otlp_rejected_spans(struct text response, struct buffer *message)
{
    struct json_value partial, count, why;
    int64_t rejected;

    if (json_check(response, NULL, NULL) != STATUS_OK)
        return 0;
    partial = member(json_first(response), "partialSuccess", "partial_success");
    count = member(partial, "rejectedSpans", "rejected_spans");
    why = member(partial, "errorMessage", "error_message");
    if (why.kind == JSON_STRING)
        json_decode_string(why, message);
    if (count.kind == JSON_STRING) { /* the usual form of a 64-bit integer */
        struct text digits = {count.raw.data + 1, count.raw.len - 2};

        if (json_check(digits, NULL, NULL) == STATUS_OK)
            count = json_first(digits);
    }
    return json_decode_int64(count, &rejected) && rejected > 0 ? rejected : 0;
}
