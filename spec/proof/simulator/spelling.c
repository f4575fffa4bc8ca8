#include "spelling.h"

#include "base/arena.h"
#include "base/json.h"
#include "chance.h"

#include <float.h>
#include <stdlib.h>

#define ZEROS_MAX 20

/* The optional escapes of a document. Python's json.dumps has the second. */
enum escapes { ESCAPES_NONE, ESCAPES_NOT_ASCII, ESCAPES_SOME, ESCAPES_KINDS };

struct speller {
    struct buffer *out, scratch;
    struct arena arena;
    enum escapes escapes;
    bool spaces, shuffles, numbers;
};

struct member {
    struct text name;
    struct json_value value;
};

static void put(struct speller *s, char punctuation)
{
    static const char *const spaces[] = {"", "", " ", " ", "\t", "\n", "\r\n "};
    const int kinds = sizeof(spaces) / sizeof(*spaces);

    if (s->spaces)
        buffer_append_string(s->out, spaces[chance_text_below(kinds)]);
    buffer_append_char(s->out, punctuation);
    if (s->spaces)
        buffer_append_string(s->out, spaces[chance_text_below(kinds)]);
}

static void write_unit(struct speller *s, unsigned unit)
{
    const bool upper = s->escapes == ESCAPES_SOME && chance_text_below(2) == 0;

    buffer_printf(s->out, upper ? "\\u%04X" : "\\u%04x", unit);
}

static void write_character(struct speller *s, struct text bytes, unsigned code)
{
    static const char raw[] = "\"\\/\b\f\n\r\t", letters[] = "\"\\/bfnrt";
    const char *brief = code > 0 && code < 0x80 ? strchr(raw, (int)code) : NULL;
    const bool optional = s->escapes == ESCAPES_SOME
                              ? chance_text_below(4) == 0
                              : s->escapes == ESCAPES_NOT_ASCII &&
                                    (code >= 0x80 || code == '/');

    if (!optional && code >= ' ' && code != '"' && code != '\\') {
        buffer_append_text(s->out, bytes);
    } else if (brief != NULL && !(optional && s->escapes == ESCAPES_SOME)) {
        buffer_printf(s->out, "\\%c", letters[brief - raw]);
    } else if (code < 0x10000) {
        write_unit(s, code);
    } else {
        write_unit(s, 0xd800 + ((code - 0x10000) >> 10));
        write_unit(s, 0xdc00 + (code & 0x3ff));
    }
}

static void write_string(struct speller *s, struct text text)
{
    const unsigned char *bytes = (const unsigned char *)text.data;

    buffer_append_char(s->out, '"');
    for (size_t at = 0, len; at < text.len; at += len) {
        unsigned code = bytes[at];

        len = code < 0x80 ? 1 : code < 0xe0 ? 2 : code < 0xf0 ? 3 : 4;
        if (len > 1)
            code &= 0x7fU >> len;
        for (size_t i = 1; i < len; i++)
            code = code << 6 | (bytes[at + i] & 0x3fU);
        write_character(s, (struct text){text.data + at, len}, code);
    }
    buffer_append_char(s->out, '"');
}

/* Splits an unsigned number into digits without outer zeros, and the returned
 * power of ten. A double would round it. */
static int split_number(struct text raw, struct buffer *digits)
{
    bool fraction = false;
    int power = 0;
    size_t at = 0;

    for (; at < raw.len && (raw.data[at] | ' ') != 'e'; at++) {
        power -= fraction;
        if (raw.data[at] == '.')
            fraction = true;
        else if (digits->len > 0 || raw.data[at] != '0')
            buffer_append_char(digits, raw.data[at]);
    }
    if (at < raw.len)
        power += (int)strtol(raw.data + at + 1, NULL, 10);
    for (; digits->len > 0 && digits->data[digits->len - 1] == '0'; power++)
        digits->data[--digits->len] = '\0';
    if (digits->len > 0)
        return power;
    buffer_append_char(digits, '0');
    return 0;
}

static void write_number(struct speller *s, struct text raw)
{
    const bool negative = raw.data[0] == '-';
    const char *digits;
    int power, form = 0;

    buffer_clear(&s->scratch);
    power = split_number((struct text){raw.data + negative, raw.len - negative},
                         &s->scratch);
    digits = s->scratch.data;
    /* A fraction or exponent makes it a double, which has fewer digits. */
    if (s->numbers && s->scratch.len <= DBL_DIG)
        form = chance_text_below(4);
    if (negative)
        buffer_append_char(s->out, '-');
    if (form < 2 && power >= 0 && power <= ZEROS_MAX) {
        buffer_printf(s->out, "%s%.*d%s", digits, power, 0, form ? ".0" : "");
        return;
    }
    if (form % 2 == 0) {
        buffer_append_string(s->out, digits);
    } else {
        buffer_printf(s->out, "0.%s0", digits);
        power += (int)s->scratch.len;
    }
    buffer_printf(s->out, form == 3 ? "E%+03d" : "e%d", power);
}

static int by_name(const void *a, const void *b)
{
    return text_compare(((const struct member *)a)->name,
                        ((const struct member *)b)->name);
}

static size_t read_members(struct speller *s, struct json_value object,
                           struct member **members)
{
    struct json_members walk = json_members_of(object);
    struct member member;
    size_t count = 0;

    while (json_members_next(&walk, &s->scratch, &member.name, &member.value)) {
        const size_t place = s->shuffles
                                 ? (size_t)chance_text_below((int64_t)count + 1)
                                 : count;

        member.name = arena_copy(&s->arena, member.name);
        *members = arena_grow(&s->arena, *members, count, sizeof(member));
        (*members)[count++] = (*members)[place];
        (*members)[place] = member;
    }
    if (!s->shuffles && count > 0)
        qsort(*members, count, sizeof(member), by_name);
    return count;
}

/* NOLINTNEXTLINE(misc-no-recursion): the documents have few levels */
static void write_value(struct speller *s, struct json_value value)
{
    if (value.kind == JSON_OBJECT) {
        struct member *members = NULL;
        const size_t count = read_members(s, value, &members);

        put(s, '{');
        for (size_t i = 0; i < count; i++) {
            if (i > 0)
                put(s, ',');
            write_string(s, members[i].name);
            put(s, ':');
            write_value(s, members[i].value);
        }
        put(s, '}');
    } else if (value.kind == JSON_ARRAY) {
        struct json_members items = json_members_of(value);

        put(s, '[');
        for (int i = 0; json_items_next(&items, &value); i++) {
            if (i > 0)
                put(s, ',');
            write_value(s, value);
        }
        put(s, ']');
    } else if (value.kind == JSON_STRING) {
        buffer_clear(&s->scratch);
        json_decode_string(value, &s->scratch);
        write_string(s, buffer_text(&s->scratch));
    } else if (value.kind == JSON_NUMBER) {
        write_number(s, value.raw);
    } else {
        buffer_append_text(s->out, value.raw);
    }
}

static void spell(struct speller *s, struct text json)
{
    write_value(s, json_first(json));
    arena_free(&s->arena);
    buffer_free(&s->scratch);
}

/* One unusual spelling can turn off the fast path that would mishandle another,
 * so each document has only some of them. */
void spelling_vary(struct text json, struct buffer *out)
{
    struct speller s = {.out = out};

    s.escapes = (enum escapes)chance_text_below(ESCAPES_KINDS);
    s.spaces = chance_text_below(2) == 0;
    s.shuffles = chance_text_below(2) == 0;
    s.numbers = chance_text_below(2) == 0;
    spell(&s, json);
}

void spelling_plain(struct text json, struct buffer *out)
{
    spell(&(struct speller){.out = out}, json);
}
