#include "base/telemetry/traceparent.h"

#include "base/json.h"

#define KEY "traceparent"

bool traceparent_valid(struct text value)
{
    const char *s = value.data;

    if (value.len < TRACEPARENT_LEN)
        return false;
    for (size_t i = 0; i < TRACEPARENT_LEN; i++) {
        bool dash = i + 1 == TRACEPARENT_TRACE || i + 1 == TRACEPARENT_SPAN ||
                    i + 1 == TRACEPARENT_FLAGS;
        bool hex = (s[i] >= '0' && s[i] <= '9') || (s[i] >= 'a' && s[i] <= 'f');

        if (dash ? s[i] != '-' : !hex)
            return false;
    }
    /* Versions after 00 may append fields, which are sent in a header. */
    for (size_t i = TRACEPARENT_LEN; i < value.len; i++)
        if ((unsigned char)s[i] < ' ' || s[i] == 0x7f)
            return false;
    if (value.len > TRACEPARENT_LEN &&
        (memcmp(s, "00", 2) == 0 || s[TRACEPARENT_LEN] != '-'))
        return false;
    return memcmp(s, "ff", 2) != 0 &&
           memcmp(s + TRACEPARENT_TRACE, "00000000000000000000000000000000",
                  32) != 0 &&
           memcmp(s + TRACEPARENT_SPAN, "0000000000000000", 16) != 0;
}

static bool open_members(struct text metadata, struct json_members *members)
{
    if (metadata.data == NULL)
        metadata = TEXT_LITERAL("{}");
    if (json_check(metadata, NULL, NULL) != STATUS_OK ||
        json_first(metadata).kind != JSON_OBJECT)
        return false;
    *members = json_members_of(json_first(metadata));
    return true;
}

/* Most metadata has no traceparent, and need not be parsed. */
static bool may_have_key(struct text metadata)
{
    return metadata.len > 0 &&
           (memmem(metadata.data, metadata.len, KEY, strlen(KEY)) != NULL ||
            memchr(metadata.data, '\\', metadata.len) != NULL);
}

struct text traceparent_get(struct text metadata, char out[TRACEPARENT_SIZE])
{
    struct buffer decoded = BUFFER_EMPTY;
    struct text found = TEXT_NONE;
    struct json_value value;

    if (!may_have_key(metadata) ||
        json_check(metadata, NULL, NULL) != STATUS_OK ||
        !json_find(json_first(metadata), TEXT_LITERAL(KEY), &value) ||
        value.kind != JSON_STRING)
        return TEXT_NONE;
    json_decode_string(value, &decoded);
    if (decoded.len < TRACEPARENT_SIZE &&
        traceparent_valid(buffer_text(&decoded)))
        found = (struct text){memcpy(out, decoded.data, decoded.len + 1),
                              decoded.len};
    buffer_free(&decoded);
    return found;
}

/* Writes "{" and all members except the traceparent, each followed by a
 * comma. */
bool traceparent_write_others(struct text metadata, struct buffer *out)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value value;
    struct text key;

    if (!open_members(metadata, &members))
        return false;
    buffer_append_char(out, '{');
    while (json_members_next(&members, &scratch, &key, &value)) {
        if (text_equal(key, TEXT_LITERAL(KEY)))
            continue;
        json_write_string(out, key);
        buffer_append_char(out, ':');
        buffer_append_text(out, value.raw);
        buffer_append_char(out, ',');
    }
    buffer_free(&scratch);
    return true;
}

struct text traceparent_set(struct text metadata, struct text value,
                            int64_t limit, struct arena *arena)
{
    struct buffer out = BUFFER_EMPTY;

    if (!traceparent_valid(value) || !traceparent_write_others(metadata, &out))
        return metadata;
    buffer_append_string(&out, "\"" KEY "\":\"00");
    buffer_append(&out, value.data + 2, TRACEPARENT_LEN - 2);
    buffer_append_string(&out, "\"}");
    if ((int64_t)out.len <= limit)
        metadata = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return metadata;
}

static bool has_traceparent(struct text metadata)
{
    char text[TRACEPARENT_SIZE];

    return traceparent_get(metadata, text).data != NULL;
}

struct text traceparent_default(struct text metadata, struct text value,
                                int64_t limit, struct arena *arena)
{
    if (value.data == NULL || has_traceparent(metadata))
        return metadata;
    return traceparent_set(metadata, value, limit, arena);
}

bool traceparent_same_metadata(struct text a, struct text b)
{
    struct buffer x = BUFFER_EMPTY, y = BUFFER_EMPTY;
    bool same = text_equal(a, b);

    if (!same && (has_traceparent(a) || has_traceparent(b)))
        same = traceparent_write_others(a, &x) &&
               traceparent_write_others(b, &y) &&
               text_equal(buffer_text(&x), buffer_text(&y));
    buffer_free(&x);
    buffer_free(&y);
    return same;
}
