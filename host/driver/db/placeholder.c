#include "driver/db/placeholder.h"

#include "driver/db/sql_scan.h"

/* *at is the position after a question mark. */
static enum status write_parameter(enum sql_style style, struct text sql,
                                   const char **at, struct buffer *out,
                                   size_t *count, struct diag *diag)
{
    const char next = *at < text_end(sql) ? **at : ' ';

    if (next == '?') {
        buffer_append_char(out, *(*at)++);
        return STATUS_OK;
    }
    if (sql_scan_is_name(next))
        return diag_set(
            diag, STATUS_INVALID,
            "the SQL has a ? with a letter or digit after it, at byte %zu; "
            "parameters are a plain ? (and ?? is a question mark)",
            (size_t)(*at - 1 - sql.data));
    ++*count;
    switch (style) {
    case SQL_STYLE_QUESTION_NUMBER:
        buffer_printf(out, "?%zu", *count);
        break;
    case SQL_STYLE_DOLLAR_NUMBER:
        buffer_printf(out, "$%zu", *count);
        break;
    case SQL_STYLE_QUESTION:
        buffer_append_char(out, '?');
        break;
    }
    return STATUS_OK;
}

enum status placeholder_rewrite(struct text sql, const char *dialect,
                                struct buffer *out, size_t *count,
                                struct diag *diag)
{
    const struct sql_syntax *syntax = sql_scan_syntax(dialect);
    const char *at = sql.data;
    enum status status = STATUS_OK;

    *count = 0;
    if (syntax == NULL)
        return diag_set(diag, STATUS_INVALID, "there is no dialect \"%s\"",
                        dialect);
    if (sql.len > 0 && memchr(sql.data, '\0', sql.len) != NULL)
        return diag_set(diag, STATUS_INVALID,
                        "the SQL has a NUL byte in it, at byte %zu",
                        strlen(sql.data));
    while (status == STATUS_OK && at < text_end(sql)) {
        const char *token = at;

        status = sql_scan_skip(syntax, sql, &at, diag);
        if (status == STATUS_OK && *token == '?')
            status = write_parameter(syntax->style, sql, &at, out, count, diag);
        else
            buffer_append(out, token, (size_t)(at - token));
    }
    return status;
}

bool placeholder_next_name(struct text *rest, const char *dialect,
                           struct text *name)
{
    const char *start = rest->data;
    struct text token;

    while (sql_scan_next(rest, dialect, &token)) {
        const char before = token.data > start ? token.data[-1] : ' ';

        if (*token.data == ':' && before != ':' && !sql_scan_is_name(before) &&
            rest->len > 0 && sql_scan_is_name_start(*rest->data))
            return sql_scan_next(rest, dialect, name);
    }
    return false;
}

bool placeholder_has_decimals(const char *dialect)
{
    const struct sql_syntax *syntax = sql_scan_syntax(dialect);

    return syntax == NULL || !syntax->no_decimals;
}
