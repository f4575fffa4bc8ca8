#include "model/event_correction.h"

#include "base/hash.h"
#include "base/json.h"
#include "model/empty_lists.h"

#include <stdlib.h>

static int compare(const void *id, const void *correction)
{
    return memcmp(id, &((const struct event_correction *)correction)->id,
                  sizeof(struct uuid));
}

const struct event_correction *
event_correction_find(const struct event_types *types, struct text type,
                      const struct uuid *id)
{
    const struct event_type *found = types->has_corrections
                                         ? event_types_find(types, type)
                                         : NULL;

    return found != NULL ? bsearch(id, found->corrections, found->ncorrections,
                                   sizeof(*found->corrections), compare)
                         : NULL;
}

static int64_t digest(const void *types, struct text type,
                      const struct uuid *id)
{
    const struct event_correction *c = event_correction_find(types, type, id);

    if (c == NULL)
        return 0;
    return event_correction_ignores(c) ? 1
                                       : (int64_t)(hash_fnv1a64(c->patch) | 1);
}

struct corrections event_correction_digests(const struct event_types *types)
{
    return (struct corrections){digest, types};
}

static void write_name(struct buffer *out, struct text name)
{
    if (out->data[out->len - 1] != '{')
        buffer_append_char(out, ',');
    json_write_string(out, name);
    buffer_append_char(out, ':');
}

/* Works on the text, so that the other members keep every digit. */
static void merge(struct json_value stored, struct json_value patch,
                  struct buffer *out)
{
    const struct json_value empty = {JSON_OBJECT, TEXT_LITERAL("{}")};
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value value, other;
    struct text name;

    if (patch.kind != JSON_OBJECT) {
        buffer_append_text(out, patch.raw);
        return;
    }
    /* Lua writes an empty list as {}. */
    if (stored.kind == JSON_ARRAY && empty_lists_is_empty_object(patch)) {
        buffer_append_string(out, "[]");
        return;
    }
    if (stored.kind != JSON_OBJECT)
        stored = empty;
    buffer_append_char(out, '{');
    members = json_members_of(stored);
    while (json_members_next(&members, &scratch, &name, &value))
        if (!json_find(patch, name, &other)) {
            write_name(out, name);
            buffer_append_text(out, value.raw);
        }
    members = json_members_of(patch);
    while (json_members_next(&members, &scratch, &name, &value))
        if (value.kind != JSON_NULL) {
            write_name(out, name);
            merge(json_find(stored, name, &other) ? other : empty, value, out);
        }
    buffer_append_char(out, '}');
    buffer_free(&scratch);
}

struct text event_correction_apply(const struct event_correction *correction,
                                   struct text payload, struct arena *arena)
{
    struct buffer out = BUFFER_EMPTY;

    /* An unreadable payload keeps failing; a patch would drop its members. */
    if (correction == NULL || correction->patch.data == NULL ||
        json_check(payload, NULL, NULL) != STATUS_OK)
        return payload;
    merge(json_first(payload), json_first(correction->patch), &out);
    payload = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return payload;
}
