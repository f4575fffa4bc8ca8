#include "model/manifest_list.h"

#include "base/json.h"

void manifest_list_write(const struct text *names, size_t count,
                         struct buffer *json)
{
    buffer_append_char(json, '[');
    for (size_t i = 0; i < count; i++) {
        buffer_append_string(json, i > 0 ? "," : "");
        json_write_string(json, names[i]);
    }
    buffer_append_char(json, ']');
}

const struct text *manifest_list_read(const char *json, struct arena *arena,
                                      size_t *count)
{
    struct buffer name = BUFFER_EMPTY;
    struct text *names = NULL;
    struct json_members items;
    struct json_value item;

    *count = 0;
    if (json == NULL || json_check(text_of(json), NULL, NULL) != STATUS_OK ||
        json_first(text_of(json)).kind != JSON_ARRAY)
        return NULL;
    items = json_members_of(json_first(text_of(json)));
    while (json_items_next(&items, &item) && item.kind == JSON_STRING) {
        buffer_clear(&name);
        json_decode_string(item, &name);
        names = arena_grow(arena, names, *count, sizeof(*names));
        names[(*count)++] = arena_copy(arena, buffer_text(&name));
    }
    buffer_free(&name);
    return names;
}
