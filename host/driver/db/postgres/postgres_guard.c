#include "driver/db/postgres/postgres.h"

#include "driver/db/sql_scan.h"

#include <stdio.h>
#include <strings.h>

/* --- tokens -------------------------------------------------------------- */

#define DIALECT "postgres"

/* The token is empty at the end of the text. */
static struct text take_token(const char **at, const char *end)
{
    struct text rest = {*at, (size_t)(end - *at)}, token;

    if (!sql_scan_next(&rest, DIALECT, &token))
        token = (struct text){end, 0};
    *at = text_end(token);
    return token;
}

/* Skips to the position after the next such symbol. */
static bool find_symbol(const char **at, const char *end, char symbol)
{
    while (*at < end)
        if (text_equal(take_token(at, end), (struct text){&symbol, 1}))
            return true;
    return false;
}

static bool at_digit(const char *at, const char *end)
{
    return at < end && *at >= '0' && *at <= '9';
}

const char *postgres_guard_skip(const char *at, const char *end)
{
    return sql_scan_statement(at, end, DIALECT);
}

const char *postgres_guard_end(const char *at, const char *end)
{
    return find_symbol(&at, end, ';') ? at - 1 : end;
}

static bool take_word(const char **at, const char *end, const char *word)
{
    const char *after = postgres_guard_skip(*at, end);
    struct text token = take_token(&after, end);

    if (token.len != strlen(word) ||
        strncasecmp(token.data, word, token.len) != 0)
        return false;
    *at = after;
    return true;
}

bool postgres_guard_index(const char *at, const char *end,
                          struct postgres_index *index)
{
    if (!take_word(&at, end, "CREATE"))
        return false;
    (void)take_word(&at, end, "UNIQUE");
    if (!take_word(&at, end, "INDEX") || !take_word(&at, end, "IF") ||
        !take_word(&at, end, "NOT") || !take_word(&at, end, "EXISTS"))
        return false;
    index->name = take_token(&at, end);
    if (!take_word(&at, end, "ON"))
        return false;
    index->schema = TEXT_LITERAL("");
    index->table = take_token(&at, end);
    if (take_word(&at, end, ".")) {
        index->schema = index->table;
        index->table = take_token(&at, end);
    }
    return take_word(&at, end, "(") || take_word(&at, end, "USING");
}

void postgres_guard_number(struct text sql, struct buffer *out)
{
    const char *at = sql.data;
    const char *end = at + sql.len;
    const size_t start = out->len;

    buffer_append_text(out, sql);
    while (find_symbol(&at, end, '?'))
        if (at_digit(at, end))
            out->data[start + (size_t)(at - 1 - sql.data)] = '$';
}

/* `$7 IS NULL` does not determine the parameter's type, and the server refuses
 * to guess. */
void postgres_guard_untyped(struct text sql, unsigned *types, size_t count)
{
    const char *at = sql.data;
    const char *end = at + sql.len;

    while (find_symbol(&at, end, '$')) {
        size_t number = 0;

        for (; at_digit(at, end) && number <= count; at++)
            number = 10 * number + (size_t)(*at - '0');
        if (number > 0 && number <= count && types[number - 1] == 0 &&
            take_word(&at, end, "IS"))
            types[number - 1] = PG_TEXT;
    }
}

/* --- what a script may not do -------------------------------------------- */

/*
 * A script's statement must begin with one of these words. An allowlist refuses
 * everything else (SET, BEGIN, COPY, LISTEN, DO, CALL, LOCK, DDL) without
 * having to know it. The extended protocol accepts only one statement, so a
 * script cannot change the session or transaction, and nothing needs resetting
 * between handlers.
 */
static const char *const first_words[] = {"SELECT", "INSERT", "UPDATE",
                                          "DELETE", "WITH",   "VALUES",
                                          "MERGE",  "TABLE",  NULL};

/* The allowed first words of a statement in a DDL script. */
static const char *const script_words[] = {"CREATE", "COMMENT", "INSERT",
                                           "UPDATE", "DELETE",  "WITH",
                                           "SELECT", "GRANT",   NULL};

static const char *const writing_words[] = {"INSERT", "UPDATE", "DELETE",
                                            "MERGE", NULL};

/* Functions that change the session or outlive the transaction. */
static const char *const functions[] = {"set_config",
                                        "pg_advisory_lock",
                                        "pg_advisory_lock_shared",
                                        "pg_try_advisory_lock",
                                        "pg_try_advisory_lock_shared",
                                        "pg_advisory_unlock",
                                        "pg_advisory_unlock_shared",
                                        "pg_advisory_unlock_all",
                                        "dblink_connect",
                                        "dblink_exec",
                                        "pg_terminate_backend",
                                        "pg_cancel_backend",
                                        "lo_import",
                                        "lo_export",
                                        "pg_notify",
                                        NULL};

static bool is_one_of(const char *word, size_t len, const char *const *list)
{
    for (; *list != NULL; list++) {
        if (strlen(*list) == len && strncasecmp(word, *list, len) == 0)
            return true;
    }
    return false;
}

static enum status refuse(const char *word, size_t len, bool read,
                          struct diag *diag)
{
    char shown[65];

    text_clean((struct text){word, len < 64 ? len : 64}, shown, sizeof(shown));
    if (read)
        return diag_set(diag, STATUS_PERMANENT,
                        "a script may not run %s here: it may only read",
                        shown);
    return diag_set(diag, STATUS_PERMANENT,
                    "a script may not run %s: connection, transaction and "
                    "tables belong to the host (tables are created by the "
                    "declaration's fields or tables file)",
                    shown);
}

/* Scanner state. SELECT ... INTO creates a table, but the INTO of INSERT or
 * MERGE does not. The written table's name follows that INTO, UPDATE or DELETE
 * FROM, possibly after ONLY and a schema. */
struct words {
    const struct catalog_name *hosts;
    bool read;
    bool into_is_good;
    bool after_delete;
    bool target; /* a written table's name comes next */
};

static bool is_host_table(const struct catalog_name *hosts, const char *word,
                          size_t len)
{
    for (; hosts != NULL && hosts->value != NULL; hosts++) {
        if (strlen(hosts->value) == len &&
            strncasecmp(hosts->value, word, len) == 0)
            return true;
    }
    return false;
}

static enum status host_table(const char *word, size_t len, struct diag *diag)
{
    return diag_set(diag, STATUS_PERMANENT,
                    "a script may not run INSERT, UPDATE or DELETE on a host "
                    "table: %.*s may only be read",
                    (int)len, word);
}

static bool is_word_of(const char *word, size_t len, const char *wanted)
{
    return len == strlen(wanted) && strncasecmp(word, wanted, len) == 0;
}

/* `next` is the character after the word. */
static enum status check_target(struct words *seen, const char *word,
                                size_t len, char next, struct diag *diag)
{
    bool target = seen->target;

    seen->target = is_word_of(word, len, "INTO") ||
                   is_word_of(word, len, "UPDATE") ||
                   (seen->after_delete && is_word_of(word, len, "FROM"));
    seen->after_delete = is_word_of(word, len, "DELETE");
    if (!target)
        return STATUS_OK;
    if (next == '.' || is_word_of(word, len, "ONLY")) {
        seen->target = true;
        return STATUS_OK;
    }
    return is_host_table(seen->hosts, word, len) ? host_table(word, len, diag)
                                                 : STATUS_OK;
}

static enum status check_word(struct words *seen, const char *word, size_t len,
                              struct diag *diag)
{
    if (is_one_of(word, len, functions))
        return refuse(word, len, false, diag);
    if (seen->read && is_one_of(word, len, writing_words))
        return refuse(word, len, true, diag);
    if (len == 4 && strncasecmp(word, "INTO", 4) == 0 && !seen->into_is_good)
        return refuse("SELECT ... INTO", 15, false, diag);
    seen->into_is_good = is_one_of(
        word, len, (const char *const[]){"INSERT", "MERGE", NULL});
    return STATUS_OK;
}

/* A function's name may be quoted too. */
static void unquote(const char **word, size_t *len)
{
    if (**word == '"' && *len >= 2) {
        ++*word;
        *len -= 2;
    }
}

static enum status check_words(const char *at, const char *end,
                               enum db_origin origin,
                               const struct catalog_name *hosts,
                               struct diag *diag)
{
    struct words seen = {.read = origin == DB_SCRIPT_READ, .hosts = hosts};
    enum status status = STATUS_OK;

    while (status == STATUS_OK && at < end) {
        const struct text token = take_token(&at, end);
        const char *word = token.data;
        size_t len = token.len;

        if (len == 0)
            break;
        if (*word == '"') {
            unquote(&word, &len);
            if (is_one_of(word, len, functions))
                status = refuse(word, len, false, diag);
        } else if (sql_scan_is_name_start(*word)) {
            status = check_word(&seen, word, len, diag);
        } else {
            continue;
        }
        if (status == STATUS_OK)
            status = check_target(&seen, word, len, at < end ? *at : ' ', diag);
    }
    return status;
}

static const char *first_word(struct text sql, size_t *len)
{
    const char *end = sql.data + sql.len;
    const char *at = postgres_guard_skip(sql.data, end);
    const char *word;

    while (at < end && *at == '(') /* (SELECT ...) UNION ... */
        at = postgres_guard_skip(at + 1, end);
    word = at;
    while (at < end && sql_scan_is_name(*at))
        at++;
    *len = (size_t)(at - word);
    return word;
}

bool postgres_guard_blocks(struct text sql)
{
    static const char *const blocking[] = {"ALTER", "DROP", "TRUNCATE", "LOCK",
                                           NULL};
    const char *at = sql.data, *end = sql.data + sql.len;
    size_t len;
    const char *word = first_word(sql, &len);

    if (take_word(&at, end, "DO"))
        return memmem(sql.data, sql.len, "DROP ", 5) != NULL;
    if (take_word(&at, end, "CREATE"))
        return take_word(&at, end, "OR") && take_word(&at, end, "REPLACE") &&
               take_word(&at, end, "VIEW");
    return is_one_of(word, len, blocking);
}

enum status postgres_guard_check_table(const char *table, enum db_origin origin,
                                       const struct catalog_name *hosts,
                                       struct diag *diag)
{
    if (origin == DB_HOST || origin == DB_PERSON ||
        !is_host_table(hosts, table, strlen(table)))
        return STATUS_OK;
    return host_table(table, strlen(table), diag);
}

enum status postgres_guard_check(struct text sql, enum db_origin origin,
                                 const struct catalog_name *hosts,
                                 struct diag *diag)
{
    const char *end = sql.data + sql.len;
    const char *word;
    const char *tail;
    size_t len;

    if (origin == DB_HOST || origin == DB_PERSON)
        return STATUS_OK;
    word = first_word(sql, &len);
    if (word == end)
        return diag_set(diag, STATUS_PERMANENT, "the statement is empty");
    tail = postgres_guard_end(word, end);
    if (postgres_guard_skip(tail, end) < end)
        return diag_set(diag, STATUS_PERMANENT,
                        "only one statement can be run at a time; more "
                        "follows after the first semicolon");
    if (!is_one_of(word, len, first_words))
        return refuse(word, len, false, diag);
    return check_words(word, tail, origin, hosts, diag);
}

enum status postgres_guard_check_script(struct text sql,
                                        const struct catalog_name *hosts,
                                        struct diag *diag)
{
    const char *end = sql.data + sql.len;
    const char *word;
    const char *next;
    size_t len;

    word = first_word(sql, &len);
    next = postgres_guard_skip(word + len, end);
    if (is_one_of(word, len, script_words) &&
        !(end - next > 4 && strncasecmp(next, "TEMP", 4) == 0))
        return is_one_of(word, len, (const char *const[]){"CREATE", NULL})
                   ? STATUS_OK
                   : check_words(word, end, DB_SCRIPT, hosts, diag);
    return diag_set(diag, STATUS_PERMANENT,
                    "a script may not run %.*s: connection, transaction and "
                    "tables belong to the host",
                    len < 64 ? (int)len : 64, word);
}
