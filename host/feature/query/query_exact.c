#include "feature/query/query_exact.h"

#include "driver/db/exact.h"
#include "feature/query/query_types.h"

#include <stdio.h>

#define PRODUCT "* / %"

/* False for a call with doubles. A common table expression with a list of
 * columns starts like a call. */
static bool calls(const struct query_text *text, size_t at, const char *name)
{
    const size_t end = text->tokens[at + 1].end;

    return !text->tokens[at].is_double && query_text_is(text, at, name) &&
           query_text_is(text, at + 1, "(") &&
           !(query_text_is(text, end, "as") &&
             query_text_is(text, end + 1, "( not materialized"));
}

void query_exact_sums(struct query_text *text)
{
    for (size_t i = 0; i < text->count; i++) {
        if (calls(text, i, "sum"))
            text->tokens[i].instead = EXACT_SUM;
        else if (calls(text, i, "avg"))
            text->tokens[i].instead = EXACT_AVG;
    }
}

/* Turns `a + b - c` into one call. Each argument is a chain of `tighter`. */
static void replace_operators(struct query_text *text, size_t from, size_t to,
                              const char *tighter)
{
    size_t count = 0;
    char argument[8];

    if (query_types_has_double(text, from, to))
        return;
    for (size_t at = query_text_chain(text, from, tighter); at < to;
         at = query_text_chain(text, at + 1, tighter)) {
        if (count % EXACT_CALC_OPERATORS == 0) {
            query_text_insert(text, from, EXACT_CALC "(");
            text->tokens[(count == 0 ? to : at) - 1].closes++;
        }
        count++;
        (void)snprintf(argument, sizeof(argument), ",'%c',",
                       *text->tokens[at].text.data);
        text->tokens[at].instead = arena_string(text->arena, text_of(argument));
    }
}

static void replace_chain(struct query_text *text, size_t from, size_t to)
{
    replace_operators(text, from, to, PRODUCT);
    while (from < to) {
        const size_t end = query_text_chain(text, from, PRODUCT);

        replace_operators(text, from, end, "");
        from = end + 1;
    }
}

/* Does not enter the groups inside this one. */
static void replace_in_group(struct query_text *text, size_t at, size_t to)
{
    while (at < to) {
        const size_t end = query_text_chain(text, at, QUERY_TEXT_OPERATORS);

        /* A condition as an operand has its own precedence. */
        if (!query_text_is(text, at - 1, "in isnull notnull") &&
            !query_text_is(text, end, QUERY_TEXT_OPERATORS))
            replace_chain(text, at, end);
        /* The next word is no operand, even if it is not reserved. */
        at = text->tokens[end].end;
    }
}

/* CAST(x AS DECIMAL(12, 2)) becomes round(x, 2). */
static void replace_cast(struct query_text *text, size_t at)
{
    const size_t end = text->tokens[at + 1].end, as = end - 8;

    if (end < at + 11 || !query_text_is(text, as, "as") ||
        !query_text_is(text, as + 1, "decimal numeric") ||
        !query_text_is(text, as + 4, ","))
        return;
    /* The outer cast makes a comparison with a string numeric. */
    text->tokens[at + 1].instead = "(" EXACT_ROUND "(";
    query_text_drop(text, as, as + 4);
    text->tokens[end - 1].instead = " AS REAL)";
}

void query_exact_arithmetic(struct query_text *text)
{
    replace_in_group(text, 0, text->count);
    for (size_t i = 0; i < text->count; i++) {
        replace_in_group(text, i + 1, text->tokens[i].end - 1);
        if (calls(text, i, "round"))
            text->tokens[i].instead = EXACT_ROUND;
        else if (calls(text, i, "cast"))
            replace_cast(text, i);
    }
}
