#include "base/result.h"

#include "base/clock.h"
#include "base/json.h"
#include "base/memory.h"

#include <assert.h>
#include <inttypes.h>

static void write_object(const struct result *outer, struct buffer *out,
                         const struct result_type *type, const void *value)
{
    struct result r = *outer;

    r.out = out;
    r.type = type;
    r.first = true;
    buffer_append_string(out, type->bare ? "" : "{");
    type->members(&r, value);
    buffer_append_string(out, type->bare ? "" : "}");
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

struct result result_begin(struct buffer *out)
{
    buffer_append_char(out, '{');
    return (struct result){.out = out, .first = true};
}

void result_end(struct result *r)
{
    buffer_append_char(r->out, '}');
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

    if (r->literal) {
        r->literal = false;
        json_write_key(r->out, &r->first, key);
        return true;
    }
    if (!describes && empty && key[len] == '?' && *null == '\0')
        return false;
    if (len > 0) {
        buffer_append_string(r->out, r->first ? "\"" : ",\"");
        buffer_append(r->out, key, len);
        buffer_append_string(r->out, "\":");
    }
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

void result_constant(struct result *r, const char *key, const char *word)
{
    struct buffer shape = BUFFER_EMPTY;

    buffer_printf(&shape, "=%s", word);
    if (result_member(r, key, shape.data, false))
        json_write_string(r->out, text_of(word));
    buffer_free(&shape);
}

/* Starts the list's next item and returns true, or else ends the list. */
static bool next_item(struct result *r, const char *key, const char *shape,
                      size_t index, size_t count)
{
    if (index == 0 && !result_member(r, key, shape, false))
        return false;
    if (index == 0 || index < count)
        buffer_append_char(r->out, index == 0 ? '[' : ',');
    if (index == count)
        buffer_append_char(r->out, ']');
    return index < count;
}

void result_texts(struct result *r, const char *key, const struct text *items,
                  size_t count)
{
    for (size_t i = 0; next_item(r, key, "[\"string\"]", i, count); i++)
        write_text(r->out, items[i]);
}

void result_words(struct result *r, const char *key, const char *const *items,
                  size_t count)
{
    for (size_t i = 0; next_item(r, key, "[\"string\"]", i, count); i++)
        write_text(r->out, text_of(items[i]));
}

void result_strings(struct result *r, const char *key, const char *const *items)
{
    size_t count = 0;

    while (items != NULL && items[count] != NULL)
        count++;
    if (items != NULL)
        result_words(r, key, items, count);
    else
        (void)result_member(r, key, "[\"string\"]", true);
}

void result_integers(struct result *r, const char *key, const int64_t *items,
                     size_t count)
{
    for (size_t i = 0; next_item(r, key, "[\"integer\"]", i, count); i++)
        buffer_printf(r->out, "%" PRId64, items[i]);
}

void result_integer_if(struct result *r, const char *key, bool known,
                       int64_t value)
{
    if (result_member(r, key, "integer", !known))
        buffer_printf(r->out, "%" PRId64, value);
}

void result_integer(struct result *r, const char *key, int64_t value)
{
    result_integer_if(r, key, true, value);
}

void result_number(struct result *r, const char *key, double value)
{
    if (result_member(r, key, "number",
                      value < 0 && strpbrk(key, "?|") != NULL))
        buffer_printf(r->out, "%.3f", value);
}

void result_bool(struct result *r, const char *key, bool value)
{
    if (result_member(r, key, "boolean", false))
        buffer_append_string(r->out, value ? "true" : "false");
}

static void write_time(struct buffer *out, int64_t time_us)
{
    char text[CLOCK_TEXT_SIZE];

    clock_format(time_us, text);
    json_write_string(out, text_of(text));
}

void result_time(struct result *r, const char *key, int64_t time_us)
{
    if (result_member(r, key, "time",
                      time_us == 0 && strpbrk(key, "?|") != NULL))
        write_time(r->out, time_us);
}

void result_times(struct result *r, const char *key, const int64_t *items,
                  size_t count)
{
    for (size_t i = 0; next_item(r, key, "[\"time\"]", i, count); i++)
        write_time(r->out, items[i]);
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

void result_json(struct result *r, const char *key, struct text json)
{
    if (result_member(r, key, "any", json.data == NULL))
        buffer_append_text(r->out, json);
}

void result_object(struct result *r, const char *key,
                   const struct result_type *type, const void *value)
{
    struct buffer shape = BUFFER_EMPTY;

    /* Only the shape of a named type can allow null. */
    assert(type->name != NULL || r->literal || strchr(key, '|') == NULL);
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

void result_added(struct result *r, const char *key,
                  const struct result_type *type, struct text items)
{
    if (r->named != NULL) {
        result_list(r, key, type, NULL, 0);
    } else if (result_member(r, key, "", false)) {
        buffer_append_char(r->out, '[');
        buffer_append_text(r->out, items);
        buffer_append_char(r->out, ']');
    }
}

void result_add(struct buffer *items, const struct result_type *type,
                const void *value)
{
    if (items->len > 0)
        buffer_append_string(items, type->own_line ? ",\n" : ",");
    result_write(&(struct result){.out = items}, type, value);
}

void result_map(struct result *r, const char *key,
                const struct result_type *type, const void *items, size_t count)
{
    struct result inner = *r;

    if (r->named != NULL) {
        result_object(r, key, type, NULL);
    } else if (result_member(r, key, "object", false)) {
        inner.first = true;
        buffer_append_char(r->out, '{');
        for (size_t i = 0; i < count; i++)
            type->members(&inner, (const char *)items + i * type->size);
        buffer_append_char(r->out, '}');
    }
}

const char *result_name(struct result *r, const char *name)
{
    r->literal = r->named == NULL;
    return r->literal ? name : "*";
}
