#include "feature/query/query_text.h"

#include "driver/db/sql_scan.h"

#include <ctype.h>
#include <stdlib.h>
#include <strings.h>

/* The reserved words that can stand before an expression. */
#define KEYWORDS                                                               \
    "select distinct all from join on using where by having limit values as "  \
    "and or not in is between escape case when then else"

static bool same(struct text token, const char *word, size_t len)
{
    return token.len == len && strncasecmp(token.data, word, len) == 0;
}

bool query_text_is(const struct query_text *text, size_t at, const char *words)
{
    while (at < text->count && *words != '\0') {
        const size_t len = strcspn(words, " ");

        if (same(text->tokens[at].text, words, len))
            return true;
        words += len + (words[len] == ' ');
    }
    return false;
}

static bool is_quoted(struct text token)
{
    return token.len >= 2 && strchr("'\"`[", *token.data) != NULL;
}

bool query_text_is_name(const struct query_text *text, size_t at)
{
    const struct text token = text->tokens[at].text;

    return is_quoted(token) ? *token.data != '\''
                            : sql_scan_is_name_start(*token.data) &&
                                  !query_text_is(text, at, KEYWORDS);
}

static bool is_value(const struct query_text *text, size_t at)
{
    const struct text token = text->tokens[at].text;

    return query_text_is_name(text, at) ||
           isdigit((unsigned char)*token.data) ||
           (token.len > 1 && strchr("'?.", *token.data) != NULL);
}

/* The length of a token that the scanner gives in pieces, or 0. */
static size_t joined_length(const char *at)
{
    char *end;

    if (*at == '\0')
        return 0;
    if (*at == '?' || *at == '$')
        return 1 + strspn(at + 1, "0123456789");
    if (strncmp(at, "||", 2) == 0 || strncmp(at, "->", 2) == 0)
        return at[2] == '>' ? 3 : 2;
    if ((strchr("<>=!", *at) != NULL && at[1] == '=') ||
        (strchr("<>", *at) != NULL && at[1] == '>') ||
        strncmp(at, "<<", 2) == 0)
        return 2;
    if (strncasecmp(at, "x'", 2) == 0 && strchr(at + 2, '\'') != NULL)
        return 3 + strcspn(at + 2, "'");
    if (!isdigit((unsigned char)at[*at == '.']))
        return 0;
    (void)strtod(at, &end);
    return (size_t)(end - at);
}

/* END is not reserved, so it closes a CASE only after an operand. */
static bool closes(const struct query_text *text, size_t open, size_t at)
{
    if (query_text_is(text, open, "("))
        return query_text_is(text, at, ")");
    return query_text_is(text, at, "end") &&
           (is_value(text, at - 1) || query_text_is(text, at - 1, ")"));
}

static void find_groups(struct query_text *text)
{
    size_t *open = arena_alloc(text->arena, (text->count + 1) * sizeof(*open));
    size_t depth = 0;

    for (size_t i = 0; i < text->count; i++) {
        text->tokens[i].end = i + 1;
        if (query_text_is(text, i, "( case"))
            open[depth++] = i;
        else if (depth > 0 && closes(text, open[depth - 1], i))
            text->tokens[open[--depth]].end = i + 1;
    }
}

struct query_text query_text_read(const char *dialect, struct text sql,
                                  struct arena *arena)
{
    struct query_text text = {.arena = arena};
    struct text rest = text_of(arena_string(arena, sql)), token;
    const char *end = text_end(rest);

    for (;;) {
        text.tokens = arena_grow(arena, text.tokens, text.count,
                                 sizeof(*text.tokens));
        text.tokens[text.count] = (struct query_token){.text = {end, 0},
                                                       .end = text.count};
        if (!sql_scan_next(&rest, dialect, &token))
            break;
        if (joined_length(token.data) > token.len)
            token.len = joined_length(token.data);
        rest = (struct text){text_end(token), (size_t)(end - text_end(token))};
        text.tokens[text.count++].text = token;
    }
    find_groups(&text);
    return text;
}

static const char *keep(const struct query_text *text, struct buffer *out)
{
    const char *kept = arena_string(text->arena, buffer_text(out));

    buffer_free(out);
    return kept;
}

const char *query_text_part(const struct query_text *text,
                            const struct query_token *first,
                            const struct query_token *last)
{
    struct buffer out = BUFFER_EMPTY;

    for (const struct query_token *t = first; t <= last; t++) {
        if (t > first)
            buffer_append(&out, text_end(t[-1].text),
                          (size_t)(t->text.data - text_end(t[-1].text)));
        buffer_append_text(&out, text_of(t->before));
        buffer_append_text(&out,
                           t->instead != NULL ? text_of(t->instead) : t->text);
        buffer_append_text(&out, text_of(t->after));
    }
    return keep(text, &out);
}

struct db_sql query_text_write(const struct query_text *text)
{
    return db_sql_make(text_of(query_text_part(text, text->tokens,
                                               text->tokens + text->count)),
                       DB_SCRIPT_READ);
}

const char *query_text_name(const struct query_text *text, size_t at)
{
    const struct text token = text->tokens[at].text;
    struct buffer out = BUFFER_EMPTY;

    if (!is_quoted(token))
        return arena_string(text->arena, token);
    for (size_t i = 1; i + 1 < token.len; i++) {
        buffer_append_char(&out, token.data[i]);
        i += token.data[i] == token.data[token.len - 1];
    }
    return keep(text, &out);
}

const char *query_text_quote(const struct query_text *text, struct text name)
{
    struct buffer out = BUFFER_EMPTY;

    /* SQLite would take an unknown name in double quotes for a string. */
    buffer_append_char(&out, '`');
    for (size_t i = 0; i < name.len; i++) {
        buffer_append_char(&out, name.data[i]);
        buffer_append_string(&out, name.data[i] == '`' ? "`" : "");
    }
    buffer_append_char(&out, '`');
    return keep(text, &out);
}

const char *query_text_print(const struct query_text *text, const char *format,
                             ...)
{
    struct buffer out = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&out, format, args);
    va_end(args);
    return keep(text, &out);
}

bool query_text_is_edited(const struct query_token *first,
                          const struct query_token *last)
{
    for (const struct query_token *t = first; t <= last; t++)
        if (t->before != NULL || t->instead != NULL || t->after != NULL)
            return true;
    return false;
}

void query_text_wrap(struct query_text *text, struct query_token *first,
                     struct query_token *last, const char *before,
                     const char *after)
{
    first->before = query_text_print(text, "%s" TEXT_FORMAT, before,
                                     TEXT_ARGS(text_of(first->before)));
    last->after = query_text_print(text, TEXT_FORMAT "%s",
                                   TEXT_ARGS(text_of(last->after)), after);
}

void query_text_replace(struct query_token *first, struct query_token *last,
                        const char *instead)
{
    for (struct query_token *t = first; t <= last; t++) {
        t->before = t->after = NULL;
        t->instead = t == first ? instead : "";
    }
}

void query_text_undo(struct query_text *text)
{
    for (struct query_token *t = text->tokens; t <= text->tokens + text->count;
         t++) {
        t->before = t->instead = t->after = NULL;
        t->is_spelled = false;
    }
}
