#include "telemetry/otlp.h"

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
