/*
 * Writer -- turns any bytes into valid text and JSON. The input determines the
 * values, and a style determines their spelling, so that a second run can write
 * the same values plainly.
 */
#ifndef SPEC_FUZZ_APPLICATION_WRITER_H
#define SPEC_FUZZ_APPLICATION_WRITER_H

#include "base/arena.h"
#include "base/json.h"
#include "base/utf8.h"
#include "sealed.h"

#define COUNT(array) (sizeof(array) / sizeof(*(array)))
#define POOL_FILE    "spec/support/awkward_text.json"
#define NAMES_MAX    8
#define NESTING_MAX  500 /* handlers wrap a value in a few more levels */

enum style {
    STYLE_NON_ASCII = 1 << 0, /* escapes as Python does */
    STYLE_ESCAPES = 1 << 1,   /* escapes any character */
    STYLE_SPACE = 1 << 2,
    STYLE_NUMBERS = 1 << 3,
    STYLE_ORDER = 1 << 4,
    STYLE_REPEATS = 1 << 5, /* a member follows another with its name */
};

static struct {
    struct arena arena;
    struct text *texts;
    size_t count;
} pool;

struct writer {
    const uint8_t *at, *end;
    struct arena arena;
    struct text names[NAMES_MAX]; /* the keys so far */
    size_t nnames;
    unsigned style;
    uint64_t random; /* affects only the spelling */
    bool allows_big; /* numbers that fit neither an int64 nor a double */
    bool big;        /* the event has such a number */
    struct buffer out;
};

static void pool_load(void)
{
    struct buffer file = BUFFER_EMPTY, text = BUFFER_EMPTY;
    struct json_members groups, items;
    struct json_value value;
    struct text name;
    struct diag diag;

    must(buffer_read_file(&file, POOL_FILE, 1 << 20, &diag), &diag);
    must(json_check(buffer_text(&file), NULL, &diag), &diag);
    groups = json_members_of(json_first(buffer_text(&file)));
    while (json_members_next(&groups, &text, &name, &value))
        for (items = json_members_of(value); json_items_next(&items, &value);) {
            buffer_clear(&text);
            json_decode_string(value, &text);
            pool.texts = arena_grow(&pool.arena, pool.texts, pool.count,
                                    sizeof(*pool.texts));
            pool.texts[pool.count++] = arena_copy(&pool.arena,
                                                  buffer_text(&text));
        }
    buffer_free(&file);
    buffer_free(&text);
}

/* --- drawing values ------------------------------------------------------- */

/** Zeros follow the input, and they select the simplest choice. */
static unsigned draw(struct writer *w)
{
    return w->at < w->end ? *w->at++ : 0;
}

/** A byte that begins no UTF-8 character counts as Latin-1. */
static void draw_characters(struct writer *w, unsigned count,
                            struct buffer *out)
{
    for (; count > 0 && w->at < w->end; count--) {
        const size_t len = utf8_char((const char *)w->at, (const char *)w->end);
        char bytes[4];

        if (len == 0)
            buffer_append(out, bytes, utf8_encode(draw(w), bytes));
        buffer_append(out, w->at, len);
        w->at += len;
    }
}

static struct text draw_text(struct writer *w)
{
    /* Keys and stored reasons have limits near these lengths. */
    static const size_t lengths[] = {200, 255, 256, 1100};
    const unsigned choice = draw(w);
    struct buffer out = BUFFER_EMPTY;
    struct text text;

    if (choice % 4 != 1)
        buffer_append_text(&out, pool.texts[draw(w) % pool.count]);
    if (choice % 4 == 2)
        buffer_append_text(&out, pool.texts[draw(w) % pool.count]);
    if (choice % 2 == 1)
        draw_characters(w, choice / 4 % 32, &out);
    text = arena_copy(&w->arena, buffer_text(&out));
    /* Long text is slow, so the frequent byte 255 must not select it. */
    if (choice / 16 == 14 && text.len > 0) {
        const size_t length = lengths[choice / 4 % 4];

        for (size_t i = 0; i < length; i += text_utf8_length(text))
            buffer_append_text(&out, text);
        out.len = text_utf8_prefix_chars(buffer_text(&out), length);
        text = arena_copy(&w->arena, buffer_text(&out));
    }
    buffer_free(&out);
    return text;
}

/** Returns 1 to `most` characters without NUL. Most names repeat an earlier
 * one, so that events meet in streams, read models and sagas. */
static struct text draw_name(struct writer *w, size_t most)
{
    const unsigned choice = draw(w);
    struct text name;

    if (choice < 160 && w->nnames > 0) {
        name = w->names[choice % w->nnames];
    } else {
        name = draw_text(w);
        name.len = strlen(name.data);
        if (name.len == 0)
            name = TEXT_LITERAL("k");
        if (w->nnames < NAMES_MAX)
            w->names[w->nnames++] = name;
    }
    name.len = text_utf8_prefix_chars(name, most);
    return name;
}

/* --- spelling ------------------------------------------------------------- */

/** Returns 0 unless the style applies, and otherwise a number below `count`. */
static unsigned vary(struct writer *w, enum style style, unsigned count)
{
    return (w->style & style) != 0 ? (unsigned)(next_random(&w->random) % count)
                                   : 0;
}

static void write_space(struct writer *w)
{
    static const char *const spaces[] = {"", " ", "\n  ", "\t", "\r\n"};

    buffer_append_string(&w->out, spaces[vary(w, STYLE_SPACE, COUNT(spaces))]);
}

static void write_mark(struct writer *w, char mark)
{
    if (mark != '{' && mark != '[')
        write_space(w);
    buffer_append_char(&w->out, mark);
    if (mark != '}' && mark != ']')
        write_space(w);
}

static void write_unit(struct writer *w, unsigned unit)
{
    buffer_printf(&w->out, vary(w, STYLE_ESCAPES, 2) ? "\\u%04X" : "\\u%04x",
                  unit);
}

static void write_character(struct writer *w, const char *at, size_t len)
{
    static const char shortened[] = "\"\\\b\f\n\r\t/", letters[] = "\"\\bfnrt/";
    unsigned code = (uint8_t)*at & (len > 1 ? 0x7FU >> len : 0x7FU);
    const char *known = memchr(shortened, *at, sizeof(shortened) - 1);
    const unsigned choice = vary(w, STYLE_ESCAPES, 4);

    for (size_t i = 1; i < len; i++)
        code = code << 6 | (at[i] & 0x3FU);
    if (known != NULL && choice != 1 && (code != '/' || choice != 0)) {
        buffer_printf(&w->out, "\\%c", letters[known - shortened]);
    } else if (code >= ' ' && choice != 1 &&
               (len == 1 || (w->style & STYLE_NON_ASCII) == 0)) {
        buffer_append(&w->out, at, len);
    } else if (code > 0xFFFF) {
        write_unit(w, 0xD800 + ((code - 0x10000) >> 10));
        write_unit(w, 0xDC00 + (code & 0x3FF));
    } else {
        write_unit(w, code);
    }
}

static void write_string(struct writer *w, struct text text)
{
    buffer_append_char(&w->out, '"');
    for (size_t i = 0, len; i < text.len; i += len) {
        len = utf8_char(text.data + i, text_end(text));
        write_character(w, text.data + i, len);
    }
    buffer_append_char(&w->out, '"');
}

static void write_integer(struct writer *w, int value)
{
    static const char *const ends[] = {"", ".0", "e0", ".00E+0", "0e-1"};
    const unsigned choice = vary(w, STYLE_NUMBERS, COUNT(ends) - (value == 0));

    buffer_printf(&w->out, "%d%s", value, ends[choice]);
}

/** Begins a member. *first tells whether it is the first of its object. */
static void write_name(struct writer *w, bool *first, struct text name)
{
    for (bool repeats = vary(w, STYLE_REPEATS, 4) == 1;; repeats = false) {
        if (!*first)
            write_mark(w, ',');
        *first = false;
        write_string(w, name);
        write_mark(w, ':');
        if (!repeats)
            return;
        write_string(w, TEXT_LITERAL("overridden"));
    }
}

/* --- any JSON value ------------------------------------------------------- */

static void write_number(struct writer *w)
{
    static const char *const numbers[] = {"-0",
                                          "-0.0",
                                          "0.1",
                                          "1.50",
                                          "1e21",
                                          "1E-7",
                                          "5e-324",
                                          "1.7976931348623157e308",
                                          "123456789012345",
                                          "9007199254740992",
                                          "9007199254740993",
                                          "9223372036854775807",
                                          "-9223372036854775808",
                                          "0.12345678901234567890123"};
    static const char *const big[] = {"9223372036854775808", "1e400", "-1e-400",
                                      "-123456789012345678901234567890"};
    const unsigned choice = draw(w) % 24;

    if (choice < COUNT(numbers)) {
        buffer_append_string(&w->out, numbers[choice]);
    } else if (choice >= 20 && w->allows_big) {
        buffer_append_string(&w->out, big[choice % COUNT(big)]);
        w->big = true;
    } else {
        buffer_printf(&w->out, "%s%u", choice % 2 ? "-" : "", draw(w));
        buffer_printf(&w->out, ".%u", draw(w));
        buffer_printf(&w->out, "e%d", 2 * ((int)draw(w) - 128));
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): at most `levels` deep */
static void write_value(struct writer *w, unsigned levels)
{
    static const char *const words[] = {"null", "true", "false"};
    const unsigned choice = draw(w), size = choice / 8;
    const unsigned kind = choice % 8 >= 5 && levels == 0 ? 0 : choice % 8;
    const unsigned depth = size != 29 ? 1 + size % 12 : NESTING_MAX;
    bool first = true;

    if (kind == 0) {
        write_integer(w, (int)size);
    } else if (kind <= 2) {
        write_string(w, kind == 1 ? draw_text(w) : draw_name(w, 255));
    } else if (kind == 3) {
        write_number(w);
    } else if (kind == 4) {
        buffer_append_string(&w->out, words[size % 3]);
    } else if (kind == 5 || kind == 6) {
        write_mark(w, kind == 5 ? '{' : '[');
        for (unsigned i = 0; i < size % 4; i++) {
            if (kind == 5)
                write_name(w, &first, draw_text(w));
            else if (i > 0)
                write_mark(w, ',');
            write_value(w, levels - 1);
        }
        write_mark(w, kind == 5 ? '}' : ']');
    } else {
        const unsigned count = depth < levels ? depth : levels;

        for (unsigned i = 0; i < count; i++)
            buffer_append_string(&w->out, i % 2 ? "{\"a\":" : "[");
        write_value(w, levels - count);
        for (unsigned i = count; i-- > 0;)
            buffer_append_char(&w->out, i % 2 ? '}' : ']');
    }
}

/** Returns the text that was written, and begins another. */
static struct text writer_take(struct writer *w)
{
    const struct text text = arena_copy(&w->arena, buffer_text(&w->out));

    buffer_clear(&w->out);
    return text;
}

#endif
