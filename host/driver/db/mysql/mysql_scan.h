/*
 * MySQL scan -- a tokenizer for the driver's needs: finding parameters, the end
 * of a statement and its first keyword.
 *
 * It assumes the host's SQL mode: "name" is a name (ANSI_QUOTES), and a
 * backslash is an ordinary character (NO_BACKSLASH_ESCAPES).
 */
#ifndef HOST_DRIVER_DB_MYSQL_MYSQL_SCAN_H
#define HOST_DRIVER_DB_MYSQL_MYSQL_SCAN_H

#include "base/buffer.h"
#include "base/text.h"
#include "driver/db/db.h"

enum mysql_token_kind {
    MYSQL_TOKEN_END,
    MYSQL_TOKEN_WORD,   /* keyword or plain name */
    MYSQL_TOKEN_NAME,   /* quoted name */
    MYSQL_TOKEN_STRING, /* string, even if unterminated */
    MYSQL_TOKEN_PARAM,  /* ? or ?12 */
    MYSQL_TOKEN_HIDDEN, /* a comment that the server executes */
    MYSQL_TOKEN_SIGN,   /* one other character */
};

struct mysql_token {
    enum mysql_token_kind kind;
    struct text text;
};

struct mysql_scan {
    const char *at;
    const char *end;
};

/** Returns the next token, skipping white space and comments. */
struct mysql_token mysql_scan_next(struct mysql_scan *scan);

/** Whether a token is this keyword, in any case. */
bool mysql_scan_is(const struct mysql_token *token, const char *word);

/** The zero-based parameter number of each `?`, in text order. */
struct mysql_placeholders {
    unsigned *numbers;
    size_t count; /* number of placeholders */
    size_t capacity;
    size_t nparams; /* the highest number plus one */
};

/** Appends the text with every ?n replaced by a plain ?. A `?` without a number
 * takes the next unused one. */
void mysql_scan_placeholders(struct text sql, struct buffer *out,
                             struct mysql_placeholders *placeholders);

/**
 * Finds a script's next statement, without its delimiter, and moves *at past
 * it. Returns false at the end. `DELIMITER x` on its own line changes the
 * delimiter, as in the mysql client.
 */
bool mysql_scan_statement(struct text script, size_t *at,
                          struct text *delimiter, struct text *statement);

struct catalog_name; /* driver/db/catalog.h */

/**
 * In mysql_guard.c. Returns PERMANENT if a script may not run the statement,
 * because it changes the session, transaction or schema, or writes one of
 * Moontide's own tables, which `hosts` lists (it may be NULL). `creates` is for
 * DDL scripts, which may create tables, indexes and views.
 */
enum status mysql_guard(struct text sql, enum db_origin origin, bool creates,
                        const struct catalog_name *hosts,
                        struct diag *diag) MUST_CHECK;
/** Like mysql_guard, for the table that a bulk statement writes. */
enum status mysql_guard_table(const char *table, enum db_origin origin,
                              const struct catalog_name *hosts,
                              struct diag *diag) MUST_CHECK;

#endif
