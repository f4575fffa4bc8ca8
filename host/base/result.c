#include "base/result.h"

#include "base/clock.h"
#include "base/json.h"
#include "base/memory.h"

#include <inttypes.h>

static void write_object(const struct result *outer, struct buffer *out,
                         const struct result_type *type, const void *value)
{
    struct result r = *outer;

    r.out = out;
    r.type = type;
    r.first = true;
    buffer_append_char(out, '{');
    type->members(&r, value);
    buffer_append_char(out, '}');
}

/* Appends the type's name in quotes, or the shape of an unnamed type. */
static void write_shape(const struct result *r, struct buffer *out,
                        const struct result_type *type)
{
    void *zeros = mem_alloc(type->size);
    struct buffer shape = BUFFER_EMPTY;

    write_object(r, type->name != NULL ? &shape : out, type, zeros);
    if (type->name != NULL) {
        r->named(r->arg, type->name, shape.data);
        buffer_printf(out, "\"%s\"", type->name);
    }
    buffer_free(&shape);
    mem_free(zeros);
}

void result_write(const struct result *r, const struct result_type *type,
                  const void *value)
{
    if (r->named != NULL)
        write_shape(r, r->out, type);
    else
        write_object(r, r->out, type, value);
}

bool result_if(const struct result *r, bool present)
{
    return present || r->named != NULL;
}

bool result_details(const struct result *r)
{
    return result_if(r, r->details);
}

bool result_member(struct result *r, const char *key, const char *shape,
                   bool empty)
{
    const bool describes = r->named != NULL;
    const size_t len = strcspn(key, describes ? "|" : "?|");
    const char *null = key + strcspn(key, "|");

    if (!describes && empty && key[len] == '?' && *null == '\0')
        return false;
    buffer_append_string(r->out, r->first ? "\"" : ",\"");
    buffer_append(r->out, key, len);
    buffer_append_string(r->out, "\":");
    r->first = false;
    if (describes && (*shape == '[' || *shape == '{'))
        buffer_append_string(r->out, shape);
    else if (describes)
        buffer_printf(r->out, "\"%s%s\"", shape, null);
    else if (empty)
        buffer_append_string(r->out, "null");
    return !describes && !empty;
}

static void write_text(struct buffer *out, struct text text)
{
    char *clean;

    if (text_utf8_valid(text)) {
        json_write_string(out, text);
        return;
    }
    clean = mem_alloc(text.len + 1);
    text_clean(text, clean, text.len + 1);
    json_write_string(out, text_of(clean));
    mem_free(clean);
}

void result_text(struct result *r, const char *key, struct text value)
{
    if (result_member(r, key, "string", value.data == NULL))
        write_text(r->out, value);
}

void result_string(struct result *r, const char *key, const char *value)
{
    result_text(r, key, text_of(value));
}

void result_texts(struct result *r, const char *key, const struct text *items,
                  size_t count)
{
    if (!result_member(r, key, "[\"string\"]", false))
        return;
    buffer_append_char(r->out, '[');
    for (size_t i = 0; i < count; i++) {
        buffer_append_string(r->out, i > 0 ? "," : "");
        write_text(r->out, items[i]);
    }
    buffer_append_char(r->out, ']');
}

void result_strings(struct result *r, const char *key, const char *const *items)
{
    if (!result_member(r, key, "[\"string\"]", items == NULL))
        return;
    buffer_append_char(r->out, '[');
    for (size_t i = 0; items != NULL && items[i] != NULL; i++) {
        buffer_append_string(r->out, i > 0 ? "," : "");
        write_text(r->out, text_of(items[i]));
    }
    buffer_append_char(r->out, ']');
}

void result_integer(struct result *r, const char *key, int64_t value)
{
    if (result_member(r, key, "integer", false))
        buffer_printf(r->out, "%" PRId64, value);
}

void result_bool(struct result *r, const char *key, bool value)
{
    if (result_member(r, key, "boolean", false))
        buffer_append_string(r->out, value ? "true" : "false");
}

void result_time(struct result *r, const char *key, int64_t time_us)
{
    char text[CLOCK_TEXT_SIZE];

    if (!result_member(r, key, "time",
                       time_us == 0 && strpbrk(key, "?|") != NULL))
        return;
    clock_format(time_us, text);
    json_write_string(r->out, text_of(text));
}

void result_id(struct result *r, const char *key, const struct uuid *id)
{
    char text[UUID_TEXT_LEN + 1];

    if (id != NULL)
        uuid_format(id, text);
    result_string(r, key, id != NULL ? text : NULL);
}

void result_document(struct result *r, const char *key, struct text json)
{
    if (!result_member(r, key, "any", json.data == NULL))
        return;
    if (json_check(json, NULL, NULL) == STATUS_OK)
        buffer_append_text(r->out, json);
    else
        write_text(r->out, json);
}

void result_object(struct result *r, const char *key,
                   const struct result_type *type, const void *value)
{
    struct buffer shape = BUFFER_EMPTY;

    if (r->named != NULL)
        write_shape(r, &shape, type);
    if (result_member(
            r, key, type->name != NULL ? type->name : buffer_text(&shape).data,
            value == NULL))
        write_object(r, r->out, type, value);
    buffer_free(&shape);
}

void result_list(struct result *r, const char *key,
                 const struct result_type *type, const void *items,
                 size_t count)
{
    struct buffer shape = BUFFER_EMPTY;

    if (r->named != NULL) {
        buffer_append_char(&shape, '[');
        write_shape(r, &shape, type);
        buffer_append_char(&shape, ']');
    }
    if (result_member(r, key, buffer_text(&shape).data, false)) {
        buffer_append_char(r->out, '[');
        for (size_t i = 0; i < count; i++) {
            if (i > 0)
                buffer_append_string(r->out, type->own_line ? ",\n" : ",");
            write_object(r, r->out, type, (const char *)items + i * type->size);
        }
        buffer_append_char(r->out, ']');
    }
    buffer_free(&shape);
}
