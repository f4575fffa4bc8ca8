#include "driver/db/search.h"

#include "base/json.h"

bool search_matches(const struct search *search, int64_t time,
                    const struct text *fields, size_t count)
{
    if ((search->since != 0 && time < search->since) ||
        (search->until != 0 && time >= search->until))
        return false;
    for (size_t i = 0; search->text != NULL && i < count; i++)
        if (fields[i].data != NULL &&
            memmem(fields[i].data, fields[i].len, search->text,
                   strlen(search->text)) != NULL)
            return true;
    return search->text == NULL;
}

void search_bind(const struct search *search,
                 struct db_value params[SEARCH_PARAMS])
{
    params[0] = db_string(search->text);
    params[1] = search->since != 0 ? db_timestamp(search->since) : db_null();
    params[2] = search->until != 0 ? db_timestamp(search->until) : db_null();
}

/* Appends checked JSON with the escapes in its strings decoded. */
static void unescape(struct text json, struct buffer *out)
{
    const char *at = json.data, *end = text_end(json);

    for (const char *quote;
         (quote = memchr(at, '"', (size_t)(end - at))) != NULL;) {
        const struct json_value string = json_first(
            (struct text){quote, (size_t)(end - quote)});

        buffer_append(out, at, (size_t)(quote + 1 - at));
        json_decode_string(string, out);
        buffer_append_char(out, '"');
        at = text_end(string.raw);
    }
    buffer_append(out, at, (size_t)(end - at));
}

bool search_in_json(const char *text, struct text json)
{
    struct text fields[] = {json, TEXT_NONE};
    struct buffer plain = BUFFER_EMPTY;
    bool found;

    if (json.data != NULL && memchr(json.data, '\\', json.len) != NULL &&
        json_check(json, NULL, NULL) == STATUS_OK) {
        unescape(json, &plain);
        fields[1] = buffer_text(&plain);
    }
    found = search_matches(&(struct search){.text = text}, 0, fields, 2);
    buffer_free(&plain);
    return found;
}
