#include "driver/db/sql_scan.h"

#define MYSQL_TABLE_WORDS                                                      \
    {                                                                          \
        .modifiers = "lateral ignore low_priority high_priority delayed ",     \
        .delete_modifiers = "quick "                                           \
    }

static const struct sql_syntax syntaxes[] = {
    {.dialect = "sqlite",
     .tables = {.after_in = true},
     .style = SQL_STYLE_QUESTION_NUMBER,
     .backtick = true,
     .bracket = true,
     .quoted_strings = true,
     .no_decimals = true},
    {.dialect = "postgres",
     .tables = {.modifiers = "only lateral "},
     .style = SQL_STYLE_DOLLAR_NUMBER,
     .dollar_quote = true,
     .nested_comment = true,
     .e_string = true},
    {.dialect = "mysql",
     .tables = MYSQL_TABLE_WORDS,
     .style = SQL_STYLE_QUESTION,
     .backtick = true,
     .hash_comment = true,
     .dashes_need_space = true}, /* NO_BACKSLASH_ESCAPES: mysql_settings.c */
    {.dialect = "mysql8",
     .tables = MYSQL_TABLE_WORDS,
     .style = SQL_STYLE_QUESTION,
     .backtick = true,
     .hash_comment = true,
     .dashes_need_space = true},
    {.dialect = "h2", .style = SQL_STYLE_QUESTION_NUMBER},
    {.dialect = "hsqldb", .style = SQL_STYLE_QUESTION_NUMBER},
};

struct scanner {
    const struct sql_syntax *syntax;
    const char *start;
    const char *at;
    const char *end;
    struct diag *diag;
};

static char peek(const struct scanner *scan, size_t ahead)
{
    return (size_t)(scan->end - scan->at) > ahead ? scan->at[ahead] : '\0';
}

static bool is_space(char c)
{
    return c == ' ' || (c >= '\t' && c <= '\r');
}

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

/* Bytes above 127 count as letters in names. */
bool sql_scan_is_name_start(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' ||
           (unsigned char)c >= 0x80;
}

bool sql_scan_is_name(char c)
{
    return sql_scan_is_name_start(c) || is_digit(c) || c == '$';
}

static enum status unterminated(const struct scanner *scan, const char *what,
                                const char *opened)
{
    return diag_set(scan->diag, STATUS_INVALID,
                    "the SQL has %s that is not closed, at byte %zu", what,
                    (size_t)(opened - scan->start));
}

/* Skips a quoted token. A doubled closing quote is part of the text. */
static enum status skip_quoted(struct scanner *scan, char close, bool backslash,
                               const char *what)
{
    const char *opened = scan->at;

    scan->at++;
    while (scan->at < scan->end) {
        char c = *scan->at++;

        if (backslash && c == '\\' && scan->at < scan->end) {
            scan->at++;
        } else if (c == close) {
            if (close == ']' || peek(scan, 0) != close)
                return STATUS_OK;
            scan->at++;
        }
    }
    return unterminated(scan, what, opened);
}

static enum status skip_block_comment(struct scanner *scan)
{
    const char *opened = scan->at;
    size_t depth = 1;

    scan->at += 2;
    while (scan->at < scan->end) {
        if (peek(scan, 0) == '*' && peek(scan, 1) == '/') {
            scan->at += 2;
            if (--depth == 0)
                return STATUS_OK;
        } else if (scan->syntax->nested_comment && peek(scan, 0) == '/' &&
                   peek(scan, 1) == '*') {
            scan->at += 2;
            depth++;
        } else {
            scan->at++;
        }
    }
    return unterminated(scan, "a comment", opened);
}

static void skip_line(struct scanner *scan)
{
    while (scan->at < scan->end && *scan->at != '\n')
        scan->at++;
}

static bool at_line_comment(const struct scanner *scan)
{
    if (scan->syntax->hash_comment && peek(scan, 0) == '#')
        return true;
    if (peek(scan, 0) != '-' || peek(scan, 1) != '-')
        return false;
    return !scan->syntax->dashes_need_space || scan->end - scan->at == 2 ||
           is_space(peek(scan, 2));
}

/* Length of $tag$ at the scanner, 0 when there is none. */
static size_t dollar_tag(const struct scanner *scan)
{
    size_t len = 1;

    if (!scan->syntax->dollar_quote || peek(scan, 0) != '$' ||
        is_digit(peek(scan, 1)))
        return 0;
    while (sql_scan_is_name_start(peek(scan, len)) || is_digit(peek(scan, len)))
        len++;
    return peek(scan, len) == '$' ? len + 1 : 0;
}

static enum status skip_dollar_quote(struct scanner *scan, size_t len)
{
    const char *tag = scan->at;
    const char *close;

    scan->at += len;
    close = memmem(scan->at, (size_t)(scan->end - scan->at), tag, len);
    if (close == NULL)
        return unterminated(scan, "a dollar quote", tag);
    scan->at = close + len;
    return STATUS_OK;
}

/* Skips a whole name or number, so that a `$` or E inside it does not start a
 * string. */
static enum status skip_word(struct scanner *scan)
{
    const char *word = scan->at;
    bool e;

    while (sql_scan_is_name(peek(scan, 0)))
        scan->at++;
    e = scan->at - word == 1 && (*word == 'e' || *word == 'E');
    if (scan->syntax->e_string && e && peek(scan, 0) == '\'')
        return skip_quoted(scan, '\'', true, "a string");
    return STATUS_OK;
}

static enum status skip_token(struct scanner *scan)
{
    const struct sql_syntax *syntax = scan->syntax;
    size_t tag = dollar_tag(scan);
    char c = peek(scan, 0);

    if (c == '\'')
        return skip_quoted(scan, c, false, "a string");
    if (c == '"')
        return skip_quoted(scan, c, false, "a quoted name");
    if (c == '`' && syntax->backtick)
        return skip_quoted(scan, c, false, "a quoted name");
    if (c == '[' && syntax->bracket)
        return skip_quoted(scan, ']', false, "a quoted name");
    if (c == '/' && peek(scan, 1) == '*')
        return skip_block_comment(scan);
    if (tag > 0)
        return skip_dollar_quote(scan, tag);
    if (at_line_comment(scan))
        skip_line(scan);
    else if (sql_scan_is_name_start(c) || is_digit(c))
        return skip_word(scan);
    else
        scan->at++;
    return STATUS_OK;
}

const struct sql_syntax *sql_scan_syntax(const char *dialect)
{
    for (size_t i = 0; i < sizeof(syntaxes) / sizeof(syntaxes[0]); i++) {
        if (strcmp(syntaxes[i].dialect, dialect) == 0)
            return &syntaxes[i];
    }
    return NULL;
}

enum status sql_scan_skip(const struct sql_syntax *syntax, struct text sql,
                          const char **at, struct diag *diag)
{
    struct scanner scan = {syntax, sql.data, *at, text_end(sql), diag};
    enum status status = skip_token(&scan);

    *at = status == STATUS_OK ? scan.at : scan.end;
    return status;
}

static bool at_comment(const struct scanner *scan)
{
    if (at_line_comment(scan))
        return true;
    if (peek(scan, 0) != '/' || peek(scan, 1) != '*')
        return false;
    /* MySQL executes a comment that starts with `!`. */
    return !scan->syntax->hash_comment || peek(scan, 2) != '!';
}

bool sql_scan_next(struct text *rest, const char *dialect, struct text *token)
{
    struct scanner scan = {.syntax = sql_scan_syntax(dialect),
                           .start = rest->data,
                           .at = rest->data,
                           .end = text_end(*rest)};

    while (scan.syntax != NULL && scan.at < scan.end) {
        const char *start = scan.at;
        bool skipped = at_comment(&scan) || is_space(*start);

        if (skip_token(&scan) != STATUS_OK)
            scan.at = scan.end;
        if (skipped)
            continue;
        *token = (struct text){start, (size_t)(scan.at - start)};
        *rest = (struct text){scan.at, (size_t)(scan.end - scan.at)};
        return true;
    }
    return false;
}

const char *sql_scan_statement(const char *at, const char *end,
                               const char *dialect)
{
    struct text rest = {at, (size_t)(end - at)}, token;

    while (sql_scan_next(&rest, dialect, &token))
        if (*token.data != ';')
            return token.data;
    return end;
}

void sql_scan_tokens(struct text sql, const char *dialect, struct buffer *out)
{
    struct text token;

    if (sql_scan_syntax(dialect) == NULL)
        buffer_append_text(out, sql);
    while (sql_scan_next(&sql, dialect, &token)) {
        buffer_append_text(out, token);
        buffer_append_char(out, '\0');
    }
}

struct table_words sql_scan_table_words(const char *dialect)
{
    const struct sql_syntax *syntax = sql_scan_syntax(dialect);

    return syntax != NULL ? syntax->tables : (struct table_words){0};
}
