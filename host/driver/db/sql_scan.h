/*
 * SQL scan -- splits users' SQL into tokens by the rules of a dialect. A token
 * is a string, a quoted name, a word or one symbol.
 */
#ifndef HOST_DRIVER_DB_SQL_SCAN_H
#define HOST_DRIVER_DB_SQL_SCAN_H

#include "base/buffer.h"
#include "base/status.h"

/** What a dialect allows in front of a table's name. In a list of words, each
 * word ends with a space; NULL is an empty list. */
struct table_words {
    const char *modifiers;
    const char *delete_modifiers; /* only in a DELETE */
    bool after_in;                /* IN accepts a table or a view */
};

/** How a parameter is written. */
enum sql_style {
    SQL_STYLE_QUESTION_NUMBER, /* ?1 */
    SQL_STYLE_DOLLAR_NUMBER,   /* $1 */
    SQL_STYLE_QUESTION,        /* ? */
};

struct sql_syntax {
    const char *dialect;
    enum sql_style style;
    bool backtick;          /* `name` */
    bool bracket;           /* [name] */
    bool dollar_quote;      /* $tag$ ... $tag$ */
    bool nested_comment;    /* comments nest */
    bool hash_comment;      /* # to the end of the line */
    bool dashes_need_space; /* `--` is a comment only before white space */
    bool e_string;          /* escapes in E'...' */
    bool quoted_strings;    /* "word" is a string if no column has that name */
    bool no_decimals;
    struct table_words tables;
};

/** NULL for an unknown dialect. */
const struct sql_syntax *sql_scan_syntax(const char *dialect);
struct table_words sql_scan_table_words(const char *dialect);

/** Whether an unquoted name can start with the byte, and can contain it. */
bool sql_scan_is_name_start(char c);
bool sql_scan_is_name(char c);

/** Moves *at, a position before the end of `sql`, past one token, comment or
 * space. If that is not closed, moves it to the end and returns INVALID. */
enum status sql_scan_skip(const struct sql_syntax *syntax, struct text sql,
                          const char **at, struct diag *diag) MUST_CHECK;

/**
 * Appends the tokens, each followed by a NUL, without white space and comments.
 * Texts that differ only in white space and comments give equal output. An
 * unterminated string or comment is one token. For an unknown dialect, it
 * appends the text unchanged. Fingerprints cover this output, so it must not
 * change.
 */
void sql_scan_tokens(struct text sql, const char *dialect, struct buffer *out);

/** Gives the next token of sql_scan_tokens as a slice of *rest, and advances
 * *rest. False at the end of the text, and for an unknown dialect. */
bool sql_scan_next(struct text *rest, const char *dialect, struct text *token);

/** The first token from `at` that is not a semicolon, or `end`. */
const char *sql_scan_statement(const char *at, const char *end,
                               const char *dialect);

#endif
