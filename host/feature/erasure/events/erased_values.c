#include "feature/erasure/events/erased_values.h"

#include "feature/erasure/events/json_splice.h"

#include <ctype.h>
#include <strings.h>

#define REDACTED     TEXT_LITERAL("***")
#define SHORTEST     3   /* bytes of a searched value */
#define DISTINCTIVE  6   /* bytes from which a value matches inside a word */
#define NEEDLE_BYTES 200 /* a list parameter's items have at most 255 */
/* A database scans each text once per needle, and MySQL takes microseconds for
 * each scan. With more needles, it is faster to fetch every row. */
#define NEEDLES_MAX 8

void erased_values_add_spelling(struct erased_values *values, struct text text)
{
    bool added;

    if (text.len < SHORTEST || memchr(text.data, '\0', text.len) != NULL ||
        map_get(&values->known, text) != MAP_ABSENT)
        return;
    text = arena_copy(values->arena, text);
    (void)map_put(&values->known, text, 0, &added);
    values->items = arena_grow(values->arena, values->items, values->count,
                               sizeof(*values->items));
    values->items[values->count++] = text;
}

/* Writes the text as a JSON string, and returns the part between the quotes. */
static struct text escape(struct text text, struct buffer *out)
{
    json_write_string(out, text);
    return (struct text){out->data + 1, out->len - 2};
}

/* Escapes the characters outside ASCII, as many JSON writers do. */
static struct text escape_unicode(struct text text, struct buffer *out)
{
    for (size_t i = 0; i < text.len;) {
        unsigned code = (unsigned char)text.data[i++];
        unsigned more = code >= 0xF0 ? 3 : code >= 0xE0 ? 2 : 1;

        if (code < 0x80) {
            buffer_append_char(out, (char)code);
            continue;
        }
        for (code &= 0x3FU >> more; more > 0; more--)
            code = code << 6 | ((unsigned char)text.data[i++] & 0x3FU);
        if (code > 0xFFFF) {
            buffer_printf(out, "\\u%04x", 0xD800 + ((code - 0x10000) >> 10));
            code = 0xDC00 + (code & 0x3FF);
        }
        buffer_printf(out, "\\u%04x", code);
    }
    return buffer_text(out);
}

/* A message copy embeds JSON in a JSON string, so it escapes values twice. */
static void add_escaped(struct erased_values *values, struct text escaped)
{
    struct buffer twice = BUFFER_EMPTY;

    erased_values_add_spelling(values, escaped);
    erased_values_add_spelling(values, escape(escaped, &twice));
    buffer_free(&twice);
}

static void add_text(struct erased_values *values, struct text text)
{
    struct buffer once = BUFFER_EMPTY, ascii = BUFFER_EMPTY;
    struct text escaped;

    erased_values_add_spelling(values, text);
    escaped = escape(text, &once);
    add_escaped(values, escaped);
    add_escaped(values, escape_unicode(escaped, &ascii));
    buffer_free(&once);
    buffer_free(&ascii);
}

struct adding {
    struct erased_values *values;
    struct text subject;
};

static void add_leaf(void *arg, struct json_value leaf)
{
    const struct adding *adding = arg;
    struct buffer text = BUFFER_EMPTY;

    if (leaf.kind == JSON_STRING)
        json_decode_string(leaf, &text);
    else if (leaf.kind == JSON_NUMBER && leaf.raw.len >= DISTINCTIVE)
        buffer_append_text(&text, leaf.raw);
    if (text.len >= SHORTEST &&
        !text_equal(buffer_text(&text), adding->subject)) {
        add_text(adding->values, buffer_text(&text));
        if (leaf.kind == JSON_STRING) /* as its writer spelled it */
            add_escaped(adding->values,
                        (struct text){leaf.raw.data + 1, leaf.raw.len - 2});
    }
    buffer_free(&text);
}

void erased_values_add_json(struct erased_values *values,
                            struct json_value json, struct text subject)
{
    json_splice_leaves(json, add_leaf, &(struct adding){values, subject});
}

void erased_values_free(struct erased_values *values)
{
    map_free(&values->known);
}

struct db_value erased_values_param(const struct erased_values *values)
{
    struct text *needles = arena_alloc(values->arena,
                                       NEEDLES_MAX * sizeof(*needles));

    needles[0] = TEXT_LITERAL("");
    if (values->count > NEEDLES_MAX)
        return db_texts(needles, 1);
    for (size_t i = 0; i < values->count; i++)
        needles[i] = (struct text){
            values->items[i].data,
            text_utf8_prefix(values->items[i], NEEDLE_BYTES)};
    return db_texts(needles, values->count);
}

/* In JSON, the letter of an escape such as \n is not a part of the word. */
static bool is_word(struct text text, const char *at, size_t len)
{
    return (at == text.data || !isalnum((unsigned char)at[-1]) ||
            (at - text.data >= 2 && at[-2] == '\\')) &&
           (at + len == text_end(text) || !isalnum((unsigned char)at[len]));
}

const char *erased_values_locate(struct text text, struct text value,
                                 bool whole)
{
    const char *at = text.data, *end = text_end(text);

    for (; at != NULL && at < end; at++) {
        at = memmem(at, (size_t)(end - at), value.data, value.len);
        if (at == NULL || !whole || is_word(text, at, value.len))
            return at;
    }
    return NULL;
}

static const char *locate(struct text text, struct text value)
{
    return erased_values_locate(text, value, value.len < DISTINCTIVE);
}

bool erased_values_holds(const struct erased_values *values, size_t index,
                         struct text text)
{
    return locate(text, values->items[index]) != NULL;
}

bool erased_values_any(const struct erased_values *values, struct text text)
{
    for (size_t i = 0; i < values->count; i++)
        if (erased_values_holds(values, i, text))
            return true;
    return false;
}

bool erased_values_holds_any_case(const struct erased_values *values,
                                  size_t index, struct text text)
{
    const struct text value = values->items[index];

    for (size_t at = 0; at + value.len <= text.len; at++)
        if ((text.data[at] | 0x20) == (value.data[0] | 0x20) &&
            strncasecmp(text.data + at, value.data, value.len) == 0 &&
            (value.len >= DISTINCTIVE ||
             is_word(text, text.data + at, value.len)))
            return true;
    return false;
}

struct text erased_values_redact(const struct erased_values *values,
                                 struct text text)
{
    /* Values may overlap, so all are marked before any is replaced. */
    bool *hidden = arena_alloc_zero(values->arena, text.len + 1);
    char *out = arena_alloc_zero(values->arena, text.len + 1);
    size_t len = 0;

    for (size_t i = 0; i < values->count; i++) {
        const struct text value = values->items[i];
        struct text rest = text;
        const char *at;

        while ((at = locate(rest, value)) != NULL) {
            memset(hidden + (at - text.data), true, value.len);
            rest = (struct text){at + value.len,
                                 (size_t)(text_end(text) - at) - value.len};
        }
    }
    for (size_t i = 0; i < text.len; i++) {
        if (!hidden[i]) {
            out[len++] = text.data[i];
        } else if (i == 0 || !hidden[i - 1]) {
            memcpy(out + len, REDACTED.data, REDACTED.len);
            len += REDACTED.len;
        }
    }
    return (struct text){out, len};
}

bool erased_values_is(const struct erased_values *values,
                      struct json_value value)
{
    if (value.kind == JSON_STRING)
        value.raw = (struct text){value.raw.data + 1, value.raw.len - 2};
    return (value.kind == JSON_STRING || value.kind == JSON_NUMBER) &&
           map_get(&values->known, value.raw) != MAP_ABSENT;
}

struct redacting {
    const struct erased_values *values;
    struct json_splice splice;
};

static void redact_leaf(void *arg, struct json_value leaf)
{
    struct redacting *r = arg;
    struct buffer text = BUFFER_EMPTY, json = BUFFER_EMPTY;
    struct json_value redacted = leaf;
    struct diag ignored;

    if (leaf.kind == JSON_NUMBER && erased_values_is(r->values, leaf))
        json_splice_add(&r->splice, leaf.raw, TEXT_LITERAL("null"));
    if (leaf.kind != JSON_STRING)
        return;
    /* A recalled value may be known only with its escapes. */
    if (erased_values_any(r->values, leaf.raw)) {
        const struct text raw = erased_values_redact(r->values, leaf.raw);

        if (json_check(raw, NULL, &ignored) == STATUS_OK)
            redacted.raw = raw;
    }
    json_decode_string(redacted, &text);
    if (erased_values_any(r->values, buffer_text(&text))) {
        json_write_string(&json,
                          erased_values_redact(r->values, buffer_text(&text)));
        redacted.raw = arena_copy(r->splice.arena, buffer_text(&json));
    }
    if (redacted.raw.data != leaf.raw.data)
        json_splice_add(&r->splice, leaf.raw, redacted.raw);
    buffer_free(&text);
    buffer_free(&json);
}

struct text erased_values_redact_json(const struct erased_values *values,
                                      struct text json)
{
    struct redacting r = {values, {.arena = values->arena}};

    if (values->count > 0 && json.len > 0)
        json_splice_leaves(json_first(json), redact_leaf, &r);
    return json_splice_apply(&r.splice, json);
}

bool erased_values_in_json(const struct erased_values *values, struct text json)
{
    return erased_values_redact_json(values, json).data != json.data;
}

struct text erased_values_plain(struct text text)
{
    struct text best = TEXT_LITERAL("");
    size_t run = 0;

    for (size_t i = 0; i < text.len && best.len < NEEDLE_BYTES; i++) {
        unsigned char c = (unsigned char)text.data[i];

        run = c < 0x80 && (isalnum(c) || c == '-' || c == '_') ? run + 1 : 0;
        if (run > best.len)
            best = (struct text){text.data + i + 1 - run, run};
    }
    return best;
}
