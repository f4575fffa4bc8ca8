#include "driver/db/mysql/mysql_session.h"

#include "base/clock.h"
#include "driver/db/sql_scan.h"

#include <mysqld_error.h>
#include <stdio.h>
#include <stdlib.h>

enum status mysql_statement_run(struct db_session *session, const char *text,
                                struct diag *diag)
{
    int failed;

    mysql_rows_buffer(session);
    session->round_trips++;
    if (mysql_send_query(session->handle, text, strlen(text)) != 0)
        return mysql_fault_handle(session, diag);
    if (mysql_owed_read(session, diag) != STATUS_OK)
        return STATUS_LOST;
    mysql_limits_watch(session, false);
    failed = mysql_read_query_result(session->handle) != 0;
    failed |= mysql_watch_disarm(session->watch);
    return failed != 0 ? mysql_fault_handle(session, diag) : STATUS_OK;
}

enum status mysql_statement_ask(struct db_session *session, const char *text,
                                MYSQL_RES **result, struct diag *diag)
{
    enum status status = mysql_statement_run(session, text, diag);

    if (status != STATUS_OK)
        return status;
    mysql_limits_watch(session, false);
    *result = mysql_store_result(session->handle);
    mysql_watch_disarm(session->watch);
    return *result != NULL ? STATUS_OK : mysql_fault_handle(session, diag);
}

enum status mysql_statement_run_two(struct db_session *session,
                                    const char *first, const char *second,
                                    struct diag *diag)
{
    const char *texts[] = {first, second};
    enum status status = STATUS_OK;

    if (!mysql_client_pipelines()) {
        status = mysql_statement_run(session, first, diag);
        return status == STATUS_OK ? mysql_statement_run(session, second, diag)
                                   : status;
    }
    mysql_rows_buffer(session);
    session->round_trips++;
    for (size_t i = 0; i < 2; i++) {
        if (mysql_send_query(session->handle, texts[i], strlen(texts[i])) != 0)
            return mysql_fault_handle(session, diag);
    }
    if (mysql_owed_read(session, diag) != STATUS_OK)
        return STATUS_LOST;
    for (size_t i = 0; i < 2; i++) {
        bool good;

        mysql_limits_watch(session, false);
        good = mysql_read_query_result(session->handle) == 0;
        mysql_watch_disarm(session->watch);
        if (!good && status == STATUS_OK)
            status = mysql_fault_handle(session, diag);
        if (session->broken)
            break;
    }
    return status;
}

/* Reads an unwanted result to its end, because it may end with an error. */
static enum status drop_result(struct db_session *session, MYSQL_STMT *stmt,
                               int64_t *rows, struct diag *diag)
{
    int failed;

    mysql_limits_watch(session, false);
    failed = mysql_stmt_store_result(stmt);
    if (mysql_watch_disarm(session->watch) || failed != 0)
        return mysql_fault_statement(session, stmt, diag);
    *rows = (int64_t)mysql_stmt_num_rows(stmt);
    (void)mysql_stmt_free_result(stmt);
    return STATUS_OK;
}

/* The rows returned by INSERT ... RETURNING count as affected; those of a
 * SELECT do not. */
bool mysql_statement_writes(struct text sql)
{
    struct mysql_scan scan = {sql.data, sql.data + sql.len};
    struct mysql_token token;

    do {
        token = mysql_scan_next(&scan);
    } while (token.kind == MYSQL_TOKEN_SIGN);
    return mysql_scan_is(&token, "INSERT") ||
           mysql_scan_is(&token, "REPLACE") ||
           mysql_scan_is(&token, "DELETE") || mysql_scan_is(&token, "UPDATE");
}

int64_t mysql_statement_matched(struct db_session *session)
{
    static const char prefix[] = "Rows matched: ";
    const char *info = mysql_info(session->handle);
    int64_t affected = (int64_t)mysql_affected_rows(session->handle);
    int64_t matched = 0;

    if (info != NULL && strncmp(info, prefix, strlen(prefix)) == 0)
        matched = strtoll(info + strlen(prefix), NULL, 10);
    session->counts_changed |= matched > affected;
    return matched > affected ? matched : affected;
}

static enum status count_rows(struct db_session *session,
                              struct mysql_statement *statement,
                              int64_t *affected, struct diag *diag)
{
    MYSQL_STMT *stmt = statement->handle;
    int64_t rows = 0;
    enum status status;

    if (mysql_stmt_field_count(stmt) == 0) {
        *affected = mysql_statement_matched(session);
        return STATUS_OK;
    }
    status = drop_result(session, stmt, &rows, diag);
    *affected = mysql_statement_writes(statement->text) ? rows : 0;
    return status;
}

enum status
mysql_statement_execute(struct db_session *session, struct db_lead *lead,
                        const struct db_sql *sql, const struct db_value *params,
                        size_t nparams, int64_t *affected, struct diag *diag)
{
    struct mysql_statement *statement;
    int64_t unseen;
    enum status status;

    if (affected == NULL)
        affected = &unseen;
    *affected = 0;
    status = mysql_queue_start(session, lead, sql, params, nparams, &statement,
                               diag);
    if (status != STATUS_OK)
        return status;
    status = count_rows(session, statement, affected, diag);
    /* After an error in the middle of a result, drop the statement. Otherwise
     * the library would wait for the remaining rows. */
    if (status != STATUS_OK && statement->gives_rows)
        mysql_cache_drop(session, statement);
    else
        mysql_cache_give(session, statement);
    return status == STATUS_OK
               ? mysql_galera_touch(session, sql, params, nparams, diag)
               : status;
}

/* --- scripts -------------------------------------------------------------- */

static size_t line_of(struct text script, const char *at)
{
    size_t line = 1;

    for (const char *c = script.data; c < at; c++)
        line += *c == '\n';
    return line;
}

/* Consumes the next token if it is this keyword or sign. */
static bool accept_token(struct mysql_scan *scan, const char *word)
{
    struct mysql_scan ahead = *scan;
    struct mysql_token token = mysql_scan_next(&ahead);

    if (!mysql_scan_is(&token, word) && !text_equal(token.text, text_of(word)))
        return false;
    *scan = ahead;
    return true;
}

/* Skips one token, or a whole group in parentheses. False at the end. */
static bool skip_item(struct mysql_scan *scan)
{
    int depth = 0;

    do {
        if (accept_token(scan, "("))
            depth++;
        else if (accept_token(scan, ")"))
            depth--;
        else if (mysql_scan_next(scan).kind == MYSQL_TOKEN_END)
            return false;
    } while (depth > 0);
    return true;
}

static bool accept_query(struct mysql_scan *scan)
{
    return accept_token(scan, "SELECT") || accept_token(scan, "AS");
}

/* The database's collation may treat `A-1` and `a-1` as one key. Returns where
 * to insert a binary default collation into a CREATE TABLE. Returns NULL if the
 * statement is something else, copies a table or sets its own default. */
static const char *collation_place(struct text sql)
{
    struct mysql_scan scan = {sql.data, sql.data + sql.len};
    struct mysql_scan inside;
    const char *place;
    bool has_list;

    if (!accept_token(&scan, "CREATE") || !accept_token(&scan, "TABLE"))
        return NULL;
    if (accept_token(&scan, "IF") && accept_token(&scan, "NOT"))
        (void)accept_token(&scan, "EXISTS");
    do {
        (void)mysql_scan_next(&scan);
    } while (accept_token(&scan, "."));
    inside = scan;
    has_list = accept_token(&inside, "(");
    if (accept_token(&inside, "LIKE"))
        return NULL;
    if (has_list && !accept_query(&inside) && !accept_token(&inside, "WITH"))
        (void)skip_item(&scan);
    place = scan.at;
    do {
        if (accept_token(&scan, "CHARSET") ||
            accept_token(&scan, "CHARACTER") || accept_token(&scan, "CHAR") ||
            accept_token(&scan, "COLLATE"))
            return NULL;
    } while (!accept_query(&scan) && skip_item(&scan));
    return place;
}

/* Blanks the IF NOT EXISTS of a CREATE INDEX or CREATE VIEW. Returns the error
 * to ignore in its place, or 0. */
static unsigned remove_if_not_exists(struct buffer *sql)
{
    struct mysql_scan scan = {sql->data, sql->data + sql->len};
    char *start;
    bool view;

    if (!accept_token(&scan, "CREATE"))
        return 0;
    if (!accept_token(&scan, "UNIQUE") && !accept_token(&scan, "FULLTEXT"))
        (void)accept_token(&scan, "SPATIAL");
    view = accept_token(&scan, "VIEW");
    if (!view && !accept_token(&scan, "INDEX"))
        return 0;
    start = sql->data + (scan.at - sql->data);
    if (!accept_token(&scan, "IF") || !accept_token(&scan, "NOT") ||
        !accept_token(&scan, "EXISTS"))
        return 0;
    memset(start, ' ', (size_t)(scan.at - start));
    return view ? ER_TABLE_EXISTS_ERROR : ER_DUP_KEYNAME;
}

static enum status run_one(struct db_session *session, struct text sql,
                           enum db_origin origin, struct diag *diag)
{
    enum status status = mysql_guard(sql, origin, true, session->host_tables,
                                     diag);
    const char *place = origin != DB_HOST ? collation_place(sql) : NULL;
    size_t head = place != NULL ? (size_t)(place - sql.data) : sql.len;
    unsigned ignored = 0;
    MYSQL_RES *result;
    int failed;

    mysql_scratch_note(session, sql, origin, true);
    if (status == STATUS_OK)
        status = mysql_limits_lift(session, diag);
    if (status == STATUS_OK)
        status = mysql_galera_renew_schema(session, diag);
    if (status == STATUS_OK)
        status = mysql_owed_read(session, diag);
    if (status != STATUS_OK)
        return status;
    mysql_rows_buffer(session);
    buffer_clear(&session->text);
    buffer_append(&session->text, sql.data, head);
    if (place != NULL)
        buffer_printf(&session->text,
                      " DEFAULT CHARACTER SET utf8mb4 COLLATE %s ",
                      session->server->collation);
    buffer_append(&session->text, sql.data + head, sql.len - head);
    if (!session->server->repeats_ddl)
        ignored = remove_if_not_exists(&session->text);
    session->round_trips++;
    session->touched = true;
    mysql_limits_watch(session, false);
    failed = mysql_real_query(session->handle, session->text.data,
                              session->text.len);
    result = failed == 0 ? mysql_store_result(session->handle) : NULL;
    mysql_watch_disarm(session->watch);
    if (failed != 0)
        return ignored != 0 && mysql_errno(session->handle) == ignored
                   ? STATUS_OK
                   : mysql_fault_handle(session, diag);
    if (result != NULL)
        mysql_free_result(result);
    else if (mysql_field_count(session->handle) > 0)
        return mysql_fault_handle(session, diag);
    return STATUS_OK;
}

/* Readers queue behind DDL that waits for a metadata lock. A second is the
 * shortest wait that every server supports. */
static enum status run_briefly(struct db_session *session, struct text sql,
                               enum db_origin origin, struct diag *diag)
{
    struct mysql_scan scan = {sql.data, sql.data + sql.len};
    const int64_t seconds = (session->ddl_until - clock_monotonic() +
                             CLOCK_SECOND / 10) /
                            CLOCK_SECOND;
    char limit[96];
    struct diag ignored;
    enum status status;

    if (!accept_token(&scan, "ALTER") && !accept_token(&scan, "DROP") &&
        !accept_token(&scan, "RENAME") && !accept_token(&scan, "TRUNCATE") &&
        !(accept_token(&scan, "CREATE") && !accept_token(&scan, "TABLE")))
        return run_one(session, sql, origin, diag);
    (void)snprintf(
        limit, sizeof(limit),
        "SET @moontide_wait = @@lock_wait_timeout, lock_wait_timeout = %lld",
        (long long)(seconds > 1 ? seconds : 1));
    status = mysql_statement_run(session, limit, diag);
    if (status == STATUS_OK)
        status = run_one(session, sql, origin, diag);
    if (status != STATUS_LOST)
        (void)!mysql_statement_run(
            session, "SET lock_wait_timeout = @moontide_wait", &ignored);
    return status;
}

enum status mysql_statement_script(struct db_session *session,
                                   struct text script, enum db_origin origin,
                                   struct diag *diag)
{
    struct text delimiter = TEXT_NONE;
    struct text sql;
    size_t at = 0;

    while (mysql_scan_statement(script, &at, &delimiter, &sql)) {
        enum status status = run_briefly(session, sql, origin, diag);

        if (status != STATUS_OK)
            return diag_wrap(diag, "line %zu of the script",
                             line_of(script, sql.data));
    }
    return STATUS_OK;
}
