#include "model/tags/tag_spelling.h"

#include "base/refusal.h"
#include "model/field_value.h"

#include <stdio.h>
#include <stdlib.h>

#define DECIMAL     "decimal"
#define DECIMAL_LEN (sizeof(DECIMAL) - 1)

struct text tag_spelling_declared(const struct event_types *types,
                                  struct text tag)
{
    for (size_t i = 0; i < types->count; i++)
        for (size_t k = 0; k < types->items[i].ntags; k++)
            if (text_equal(types->items[i].tags[k].tag, tag))
                return types->items[i].tags[k].spelling;
    return TEXT_NONE;
}

struct text tag_spelling_stored(const struct tag_rules *rules, struct text tag)
{
    for (size_t i = 0; i < rules->nspellings; i++)
        if (text_equal(rules->spellings[i].name, tag))
            return rules->spellings[i].paths;
    return TEXT_NONE;
}

/* Removes the text before the first space, and that space. */
static bool take_word(struct text *rest, struct text *word)
{
    const char *end = rest->len > 0 ? memchr(rest->data, ' ', rest->len) : NULL;

    if (end == NULL)
        return false;
    *word = (struct text){rest->data, (size_t)(end - rest->data)};
    *rest = (struct text){end + 1, rest->len - word->len - 1};
    return true;
}

static bool has_word(struct text spelling, struct text wanted)
{
    struct text word;

    while (take_word(&spelling, &word))
        if (text_equal(word, wanted))
            return true;
    return false;
}

static void add_words(const struct declaration_field *fields, size_t count,
                      struct buffer *out)
{
    for (size_t i = 0; i < count; i++) {
        const char *word = canonical_word(field_value_kind(&fields[i]));
        char decimal[32];

        if (fields[i].type == FIELD_DECIMAL) {
            (void)snprintf(decimal, sizeof(decimal), DECIMAL "%d",
                           fields[i].scale);
            word = decimal;
        }
        if (*word != '\0' && !has_word(buffer_text(out), text_of(word)))
            buffer_printf(out, "%s%s ", out->len == 0 ? "\" " : "", word);
        add_words(fields[i].inner, fields[i].ninner, out);
    }
}

struct text tag_spelling_of_arguments(const struct declaration *d,
                                      struct arena *arena)
{
    struct buffer words = BUFFER_EMPTY;
    struct text spelling;

    add_words(d->arguments, d->ncommands, &words);
    if (words.len > 0)
        buffer_append_char(&words, '"');
    spelling = arena_copy(arena, buffer_text(&words));
    buffer_free(&words);
    return spelling;
}

static int reach_of(struct text spelling)
{
    if (spelling.len == 0)
        return 0;
    return has_word(spelling, TEXT_LITERAL("other")) ? 1 : 2;
}

int tag_spelling_trend(const struct tag_rules *rules,
                       const struct event_types *types, struct text tag)
{
    return reach_of(tag_spelling_declared(types, tag)) -
           reach_of(tag_spelling_stored(rules, tag));
}

bool tag_spelling_covers(struct text spelling, struct text other)
{
    struct text word;

    while (take_word(&other, &word))
        if (!has_word(spelling, word))
            return false;
    return true;
}

static bool spell(struct text word, struct text value, char out[CANONICAL_SIZE])
{
    unsigned long scale;

    if (word.len <= DECIMAL_LEN || memcmp(word.data, DECIMAL, DECIMAL_LEN) != 0)
        return canonical_text(canonical_kind_of(word), value, out);
    scale = strtoul(word.data + DECIMAL_LEN, NULL, 10);
    return scale <= CANONICAL_DIGITS &&
           canonical_decimal(value, CANONICAL_DIGITS, (int)scale, out);
}

bool tag_spelling_keeps(struct text spelling, struct text value)
{
    char spelled[CANONICAL_SIZE];
    struct text word;

    while (take_word(&spelling, &word))
        if (text_equal(word, TEXT_LITERAL("derived")) ||
            (spell(word, value, spelled) &&
             !text_equal(value, text_of(spelled))))
            return false;
    return true;
}

enum status tag_spelling_check(const struct tag_rules *rules,
                               const struct event_types *types,
                               const struct tag *tag, struct diag *diag)
{
    const struct text stored = tag_spelling_stored(rules, tag->name);

    if (tag->kind != CANONICAL_NONE || tag_spelling_keeps(stored, tag->value) ||
        tag_spelling_covers(tag_spelling_declared(types, tag->name), stored))
        return STATUS_OK;
    diag_set(diag, STATUS_REFUSED,
             "scripts with strict = true spell the tag \"" TEXT_FORMAT
             "\" differently, so these scripts could miss their events; use "
             "those scripts, declare the type of the tag's members in fields, "
             "or run `moontide tags prune` to compare text",
             TEXT_ARGS(tag->name));
    return refusal_set(diag, REFUSAL_TAGS);
}
