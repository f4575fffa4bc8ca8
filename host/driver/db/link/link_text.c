#include "driver/db/link/link_text.h"

#include "base/encoding.h"
#include "base/memory.h"

#include <ctype.h>

static bool is_digit_at(struct text sql, size_t i)
{
    return i < sql.len && isdigit((unsigned char)sql.data[i]);
}

/* ODBC and HSQLDB bind by position. HSQLDB does so even if the placeholders
 * have numbers. */
enum status link_text_bind(struct text sql, const struct db_value *params,
                           size_t nparams, struct link_syntax syntax,
                           struct link_statement *statement, struct diag *diag)
{
    char quote = '\0';

    *statement = (struct link_statement){.sql = BUFFER_EMPTY};
    for (size_t i = 0; i < sql.len; i++) {
        const char c = sql.data[i];
        size_t number = 0;

        if (quote == '\0' && (c == '\'' || c == '"'))
            quote = c;
        else if (quote == '\0' && c == '[' && syntax.brackets)
            quote = ']';
        else if (c == ']' && quote == c && i + 1 < sql.len &&
                 sql.data[i + 1] == c) /* an escaped bracket */
            buffer_append_char(&statement->sql, sql.data[i++]);
        else if (c == quote)
            quote = '\0';
        if (c != '?' || quote != '\0' || !is_digit_at(sql, i + 1)) {
            buffer_append_char(&statement->sql, c);
            continue;
        }
        while (number <= nparams && is_digit_at(sql, i + 1))
            number = 10 * number + (size_t)(sql.data[++i] - '0');
        if (number == 0 || number > nparams)
            return diag_set(diag, STATUS_INVALID,
                            "a query of the source refers to a parameter that "
                            "does not exist");
        statement->params = mem_grow(statement->params, statement->nparams + 1,
                                     sizeof(*params));
        statement->params[statement->nparams++] = params[number - 1];
        if (syntax.numbered)
            buffer_printf(&statement->sql, "$%zu", statement->nparams);
        else
            buffer_append_char(&statement->sql, '?');
    }
    return STATUS_OK;
}

void link_statement_free(struct link_statement *statement)
{
    buffer_free(&statement->sql);
    mem_free(statement->params);
}

/* HSQLDB sends Java's modified UTF-8. It has a character above U+FFFF as two
 * surrogates of three bytes each, which are never valid in UTF-8. */
void link_text_append_java(struct buffer *out, struct text text)
{
    const char *found;

    while ((found = memchr(text.data, 0xED, text.len)) != NULL &&
           text_end(text) - found >= 6) {
        const unsigned char *b = (const unsigned char *)found;
        const bool is_pair = (b[1] & 0xF0) == 0xA0 && b[3] == 0xED &&
                             (b[4] & 0xF0) == 0xB0;
        const char units[] = {(char)(0xD0 | (b[1] >> 2 & 0x0F)),
                              (char)(b[1] << 6 | (b[2] & 0x3F)),
                              (char)(0xD0 | (b[4] >> 2 & 0x0F)),
                              (char)(b[4] << 6 | (b[5] & 0x3F))};
        struct text pair = {units, sizeof(units)};
        const char *next = found + 6;

        buffer_append(out, text.data, (size_t)(found - text.data));
        if (!is_pair || encoding_convert(ENCODING_UTF16BE, &pair, true, out,
                                         NULL) != STATUS_OK) {
            buffer_append_char(out, *found);
            next = found + 1;
        }
        text = (struct text){next, (size_t)(text_end(text) - next)};
    }
    buffer_append_text(out, text);
}

uint16_t *link_text_widen(struct arena *arena, struct text text)
{
    uint16_t *wide = arena_alloc(arena, (text.len + 1) * sizeof(*wide));
    uint16_t *at = wide;

    for (size_t i = 0; i < text.len;) {
        uint32_t code = (unsigned char)text.data[i++];
        int tails = (code >= 0xC0) + (code >= 0xE0) + (code >= 0xF0);

        if (tails > 0)
            code &= 0x3Fu >> tails;
        for (; tails > 0 && i < text.len; tails--)
            code = code << 6 | ((unsigned char)text.data[i++] & 0x3F);
        if (code > 0xFFFF) {
            *at++ = (uint16_t)(0xD800 | (code - 0x10000) >> 10);
            code = 0xDC00 | (code & 0x3FF);
        }
        *at++ = (uint16_t)code;
    }
    *at = 0;
    return wide;
}
