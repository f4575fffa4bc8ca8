#include "model/empty_lists.h"

struct fix {
    struct text json;
    struct arena *arena;
    char *copy; /* NULL until a list is found */
};

static void visit(struct fix *fix, const struct declaration_field *field,
                  struct json_value value);

bool empty_lists_is_empty_object(struct json_value value)
{
    struct json_members members = json_members_of(value);

    return value.kind == JSON_OBJECT && !json_items_next(&members, &value);
}

static void visit_members(struct fix *fix,
                          const struct declaration_field *fields, size_t count,
                          struct json_value object)
{
    struct json_members members = json_members_of(object);
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text name;

    while (json_members_next(&members, &scratch, &name, &value))
        for (size_t i = 0; i < count; i++)
            if (text_equal(name, text_of(fields[i].name)))
                visit(fix, &fields[i], value);
    buffer_free(&scratch);
}

static void visit(struct fix *fix, const struct declaration_field *field,
                  struct json_value value)
{
    const bool is_list = field->type == FIELD_LIST || field->type == FIELD_SET;

    if (field->type == FIELD_RECORD && value.kind == JSON_OBJECT) {
        visit_members(fix, field->inner, field->ninner, value);
    } else if (is_list && value.kind == JSON_ARRAY) {
        struct json_members items = json_members_of(value);

        while (json_items_next(&items, &value))
            visit(fix, field->inner, value);
    } else if (is_list && empty_lists_is_empty_object(value)) {
        const ptrdiff_t at = value.raw.data - fix->json.data;

        if (fix->copy == NULL)
            fix->copy = memcpy(arena_alloc_zero(fix->arena, fix->json.len + 1),
                               fix->json.data, fix->json.len);
        fix->copy[at] = '[';
        fix->copy[at + (ptrdiff_t)value.raw.len - 1] = ']';
    }
}

/* Most payloads have none, and need not be parsed. */
static bool may_have_empty_object(struct text json)
{
    const char *at = json.data, *end = text_end(json);

    while ((at = memchr(at, '{', (size_t)(end - at))) != NULL) {
        while (++at < end && (unsigned char)*at <= ' ')
            continue;
        if (at < end && *at == '}')
            return true;
    }
    return false;
}

struct text empty_lists_fix(const struct declaration_field *fields,
                            size_t count, struct text json, struct arena *arena)
{
    struct fix fix = {json, arena, NULL};

    if (count > 0 && json.len > 2 && may_have_empty_object(json) &&
        json_check(json, NULL, NULL) == STATUS_OK &&
        json_first(json).kind == JSON_OBJECT)
        visit_members(&fix, fields, count, json_first(json));
    return fix.copy != NULL ? (struct text){fix.copy, json.len} : json;
}

void empty_lists_fix_events(const struct event_types *types,
                            struct append_event *events, size_t count,
                            struct arena *arena)
{
    for (struct append_event *e = events; e < events + count; e++) {
        const struct event_type *type = event_types_find(types, e->type);

        if (type != NULL && (!e->has_revision || e->revision == type->revision))
            e->payload = empty_lists_fix(type->fields, type->nfields,
                                         e->payload, arena);
    }
}
