#include "driver/db/mysql/mysql_scan.h"

#include "driver/db/catalog.h"
#include "driver/db/sql_scan.h"

#include <strings.h>

/* A script's statement must begin with one of these words. That excludes SET,
 * BEGIN, COMMIT, LOCK, USE, CALL and all DDL, which commits implicitly. */
static const char *const reads[] = {"SELECT", "WITH", "VALUES", NULL};
static const char *const writes[] = {"INSERT", "UPDATE", "DELETE", "REPLACE",
                                     NULL};
static const char *const index_kinds[] = {"UNIQUE", "FULLTEXT", "SPATIAL",
                                          NULL};
/* Functions that change the session or reach outside the database. */
static const char *const functions[] = {
    "GET_LOCK",  "RELEASE_LOCK", "RELEASE_ALL_LOCKS",
    "LOAD_FILE", "SETVAL",       NULL};

static bool is_one_of(const struct mysql_token *token, const char *const *words)
{
    for (; *words != NULL; words++) {
        if (mysql_scan_is(token, *words))
            return true;
    }
    return false;
}

static enum status refuse(struct text what, enum db_origin origin, bool creates,
                          struct diag *diag)
{
    if (origin == DB_SCRIPT_READ)
        return diag_set(diag, STATUS_PERMANENT,
                        "a script may not run " TEXT_FORMAT
                        " here: it may only read",
                        TEXT_ARGS(what));
    return diag_set(diag, STATUS_PERMANENT,
                    "a script may not run " TEXT_FORMAT
                    ": connection, transaction and tables belong to the "
                    "host%s",
                    TEXT_ARGS(what),
                    creates ? ""
                            : " (tables are created by the declaration's "
                              "fields or tables file)");
}

/* Accepts CREATE TABLE, CREATE [kind] INDEX and CREATE VIEW. A temporary table
 * is refused, because it could hide a real one for the rest of the session. */
static bool creates_table(struct mysql_scan scan)
{
    struct mysql_token token = mysql_scan_next(&scan);

    if (is_one_of(&token, index_kinds))
        token = mysql_scan_next(&scan);
    return mysql_scan_is(&token, "TABLE") || mysql_scan_is(&token, "INDEX") ||
           mysql_scan_is(&token, "VIEW");
}

static enum status check_first(struct mysql_scan *scan, enum db_origin origin,
                               bool creates, struct diag *diag)
{
    struct mysql_token token;

    do {
        token = mysql_scan_next(scan);
    } while (token.kind == MYSQL_TOKEN_SIGN && token.text.data[0] == '(');
    if (token.kind == MYSQL_TOKEN_END)
        return diag_set(diag, STATUS_PERMANENT, "the statement is empty");
    if (is_one_of(&token, reads))
        return STATUS_OK;
    if (is_one_of(&token, writes) && origin == DB_SCRIPT)
        return STATUS_OK;
    if (creates && mysql_scan_is(&token, "CREATE") && creates_table(*scan))
        return STATUS_OK;
    return refuse(token.text, origin, creates, diag);
}

/* `last` is the previous token. FOR UPDATE only locks, and INSERT ... ON
 * DUPLICATE KEY UPDATE was already checked by its first word. */
static bool is_forbidden(const struct mysql_token *token,
                         const struct mysql_token *last, enum db_origin origin)
{
    if (token->kind == MYSQL_TOKEN_HIDDEN || is_one_of(token, functions))
        return true;
    /* Variables are refused, because they would outlive the handler's call. */
    if (token->kind == MYSQL_TOKEN_SIGN && token->text.data[0] == '@')
        return true;
    if (mysql_scan_is(last, "INTO") &&
        (mysql_scan_is(token, "OUTFILE") || mysql_scan_is(token, "DUMPFILE")))
        return true;
    return origin == DB_SCRIPT_READ && is_one_of(token, writes) &&
           !mysql_scan_is(token, "REPLACE") &&
           !(mysql_scan_is(token, "INSERT") || mysql_scan_is(last, "FOR"));
}

/* --- tables of the host --------------------------------------------------- */

static bool is_host_table(const struct catalog_name *hosts, struct text name)
{
    for (; hosts != NULL && hosts->value != NULL; hosts++) {
        if (strlen(hosts->value) == name.len &&
            strncasecmp(hosts->value, name.data, name.len) == 0)
            return true;
    }
    return false;
}

static enum status host_table(struct text name, struct diag *diag)
{
    return diag_set(diag, STATUS_PERMANENT,
                    "a script may not run INSERT, UPDATE or DELETE on a host "
                    "table: " TEXT_FORMAT " may only be read",
                    TEXT_ARGS(name));
}

static struct text name_of(const struct mysql_token *token)
{
    struct text name = token->text;

    if (token->kind == MYSQL_TOKEN_NAME && name.len >= 2)
        name = (struct text){name.data + 1, name.len - 2};
    return name;
}

/* Words between INSERT or REPLACE and the table. */
static bool is_modifier(const struct mysql_token *token)
{
    static const char *const modifiers[] = {
        "LOW_PRIORITY", "DELAYED", "HIGH_PRIORITY", "IGNORE", "INTO", NULL};

    return is_one_of(token, modifiers);
}

static bool is_sign(const struct mysql_token *token, char sign)
{
    return token->kind == MYSQL_TOKEN_SIGN && token->text.data[0] == sign;
}

/* MySQL allows WITH before UPDATE and DELETE. The statement's keyword then
 * follows the closing parenthesis of the last definition. */
static struct mysql_token main_keyword(struct mysql_scan *scan)
{
    struct mysql_token token = mysql_scan_next(scan);
    bool closed;

    if (!mysql_scan_is(&token, "WITH"))
        return token;
    do {
        closed = is_sign(&token, ')');
        token = mysql_scan_next(scan);
    } while (token.kind != MYSQL_TOKEN_END &&
             !(closed && is_one_of(&token, writes)));
    return token;
}

/*
 * Refuses writes to host tables. For INSERT and REPLACE, only the target table
 * is checked, and the data may come from any table. UPDATE and DELETE can name
 * several tables and use aliases, so no host table may appear before SET or
 * WHERE.
 */
static enum status check_targets(struct mysql_scan scan,
                                 const struct catalog_name *hosts,
                                 struct diag *diag)
{
    static const char *const ends[] = {"SET", "WHERE", NULL};
    struct mysql_token token = main_keyword(&scan);
    bool one = mysql_scan_is(&token, "INSERT") ||
               mysql_scan_is(&token, "REPLACE");
    bool qualified = false;
    int depth = 0;

    if (!is_one_of(&token, writes))
        return STATUS_OK;
    while ((token = mysql_scan_next(&scan)).kind != MYSQL_TOKEN_END &&
           (depth > 0 || qualified || !is_one_of(&token, ends))) {
        struct mysql_scan ahead = scan;
        struct mysql_token next = mysql_scan_next(&ahead);

        /* Track parentheses and dots, so that neither a subquery's WHERE nor a
         * column such as t.set ends the table list. */
        depth += is_sign(&token, '(') - is_sign(&token, ')');
        qualified = is_sign(&token, '.');
        if (token.kind != MYSQL_TOKEN_WORD && token.kind != MYSQL_TOKEN_NAME)
            continue;
        if (is_sign(&next, '.') || (one && is_modifier(&token)))
            continue;
        if (is_host_table(hosts, name_of(&token)))
            return host_table(name_of(&token), diag);
        if (one)
            break;
    }
    return STATUS_OK;
}

enum status mysql_guard_table(const char *table, enum db_origin origin,
                              const struct catalog_name *hosts,
                              struct diag *diag)
{
    if (origin == DB_HOST || origin == DB_PERSON ||
        !is_host_table(hosts, text_of(table)))
        return STATUS_OK;
    return host_table(text_of(table), diag);
}

/* --- a statement ---------------------------------------------------------- */

enum status mysql_guard(struct text sql, enum db_origin origin, bool creates,
                        const struct catalog_name *hosts, struct diag *diag)
{
    struct mysql_scan scan = {sql.data, sql.data + sql.len};
    struct mysql_token last = {.kind = MYSQL_TOKEN_END};
    struct mysql_token token;
    enum status status;

    if (origin == DB_HOST || origin == DB_PERSON)
        return STATUS_OK;
    status = check_first(&scan, origin, creates, diag);
    if (status == STATUS_OK)
        status = check_targets((struct mysql_scan){sql.data, scan.end}, hosts,
                               diag);
    if (status != STATUS_OK)
        return status;
    while ((token = mysql_scan_next(&scan)).kind != MYSQL_TOKEN_END) {
        if (is_forbidden(&token, &last, origin))
            return refuse(token.text, origin, creates, diag);
        last = token;
    }
    return STATUS_OK;
}
