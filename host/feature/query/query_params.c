#include "feature/query/query_params.h"

#include "driver/db/sql_scan.h"
#include "feature/query/query_text.h"

#include <ctype.h>
#include <stdio.h>

/* Some databases add the limit and the offset in 32 bits. */
#define NO_LIMIT (INT32_MAX / 2)

/* The databases disagree about a LIMIT or OFFSET that is NULL or negative.
 * Returns whether the parameter at `at` was one, and got a neutral value. */
static bool neutralize(const struct query_text *text, size_t at,
                       struct db_value *value)
{
    const bool after_limit = query_text_is(text, at - 1, "limit");

    if ((value->type != DB_NULL &&
         (value->type != DB_INT64 || value->as.integer >= 0)) ||
        query_text_is(text, at + 1, "+ - * / %"))
        return false;
    if (query_text_is(text, at - 1, "offset") ||
        (after_limit && query_text_is(text, at + 1, ",")))
        *value = db_integer(0);
    else if (after_limit || query_text_is(text, at - 2, "fetch") ||
             (query_text_is(text, at - 3, "limit") &&
              query_text_is(text, at - 1, ",")))
        *value = db_integer(NO_LIMIT);
    else
        return false;
    return true;
}

static bool is_parameter(struct text token, enum sql_style style)
{
    return *token.data == (style == SQL_STYLE_DOLLAR_NUMBER ? '$' : '?') &&
           (style == SQL_STYLE_QUESTION ||
            isdigit((unsigned char)token.data[1]));
}

struct query_params query_params_make(const struct db *db,
                                      const struct query_declaration *query,
                                      const struct db_value *values,
                                      bool share_untyped, struct arena *arena)
{
    const enum sql_style style = sql_scan_syntax(db_dialect(db))->style;
    struct query_text text = query_text_read(db_dialect(db), query->sql.text,
                                             arena);
    size_t *numbers = arena_alloc_zero(arena,
                                       (query->nargs + 1) * sizeof(*numbers));
    struct query_params params = {
        .sql = query->sql,
        .values = arena_alloc(arena, (query->nplaces + 1) * sizeof(*values))};

    for (size_t at = 0, place = 0; at < text.count && place < query->nplaces;
         at++) {
        const size_t arg = query->places[place];
        struct db_value value = values[arg];
        size_t own = 0, *number;
        char name[24];

        if (!is_parameter(text.tokens[at].text, style))
            continue;
        place++;
        number = neutralize(&text, at, &value) ||
                         style != SQL_STYLE_DOLLAR_NUMBER
                     ? &own
                     : &numbers[arg];
        if (*number > 0 && !share_untyped &&
            (value.type == DB_TEXT || value.type == DB_NULL)) {
            params.could_share = true;
            number = &own;
        }
        if (*number == 0) {
            params.values[params.count++] = value;
            *number = params.count;
        }
        (void)snprintf(name, sizeof(name), "$%zu", *number);
        text.tokens[at].instead = arena_string(arena, text_of(name));
    }
    if (params.count < query->nplaces)
        params.sql = query_text_write(&text);
    return params;
}
