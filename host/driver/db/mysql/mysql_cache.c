#include "driver/db/mysql/mysql_cell.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "driver/db/sql_scan.h"

#include <mysqld_error.h>

#define SHOWN_STATEMENT 200 /* bytes of a statement in an error */

static void statement_free(struct mysql_statement *statement)
{
    mysql_cell_free_all(statement);
    (void)mysql_stmt_close(statement->handle);
    mem_free(statement->types);
    mem_free(statement->placeholders.numbers);
    mem_free((char *)statement->text.data);
    mem_free(statement);
}

/* Once a statement has run with an integer parameter, MySQL converts later text
 * such as 'five' to 0. Each combination of parameter types therefore has its
 * own statement. */
bool mysql_cache_matches(const struct mysql_statement *statement,
                         const struct db_sql *sql,
                         const struct db_value *params, size_t nparams)
{
    const enum db_type *types = statement->types;

    if (statement->hash != sql->hash || statement->origin != sql->origin ||
        !text_equal(statement->text, sql->text))
        return false;
    for (size_t i = 0;
         types != NULL && i < nparams && i < statement->placeholders.nparams;
         i++) {
        if (types[i] != DB_NULL && params[i].type != DB_NULL &&
            types[i] != params[i].type)
            return false;
    }
    return true;
}

/* Index of the statement, -1 when there is none. */
static int find(const struct db_session *session, const struct db_sql *sql,
                const struct db_value *params, size_t nparams)
{
    for (int i = 0; i < (int)SIZE(MYSQL_STATEMENTS); i++) {
        const struct mysql_statement *at = session->cache[i];

        if (at != NULL && mysql_cache_matches(at, sql, params, nparams))
            return i;
    }
    return -1;
}

struct mysql_statement *mysql_cache_find(struct db_session *session,
                                         const struct db_sql *sql,
                                         const struct db_value *params,
                                         size_t nparams)
{
    int i = find(session, sql, params, nparams);
    struct mysql_statement *found;

    mysql_rows_buffer(session); /* the caller is about to run the statement */
    if (i < 0 || session->cache[i]->in_use)
        return NULL;
    found = session->cache[i];
    found->in_use = true;
    found->used = ++session->uses;
    return found;
}

/* Caches a statement in a free slot, or evicts the least recently used
 * statement. An evicted statement that is in use is freed on release. */
static void add(struct db_session *session, struct mysql_statement *statement)
{
    int place = 0;

    for (int i = 0; i < (int)SIZE(MYSQL_STATEMENTS); i++) {
        if (session->cache[i] == NULL) {
            place = i;
            break;
        }
        if (session->cache[i]->used < session->cache[place]->used)
            place = i;
    }
    if (session->cache[place] != NULL) {
        session->cache[place]->cached = false;
        if (!session->cache[place]->in_use)
            statement_free(session->cache[place]);
    }
    session->cache[place] = statement;
    statement->cached = true;
}

static enum status prepare_error(struct db_session *session, MYSQL_STMT *handle,
                                 struct text sql, struct diag *diag)
{
    char shown[SHOWN_STATEMENT + 1];
    enum status status = mysql_fault_statement(session, handle, diag);

    if (status != STATUS_PERMANENT || diag == NULL)
        return status;
    text_clean(sql, shown, sizeof(shown));
    return diag_append(diag, " in: %s%s", shown,
                       sql.len > SHOWN_STATEMENT ? "..." : "");
}

/* The server reports the columns of RETURNING only at execution. */
static bool has_returning(struct text sql)
{
    struct mysql_scan scan = {sql.data, sql.data + sql.len};
    struct mysql_token token;

    while ((token = mysql_scan_next(&scan)).kind != MYSQL_TOKEN_END) {
        if (mysql_scan_is(&token, "RETURNING"))
            return true;
    }
    return false;
}

static bool prepare_once(struct db_session *session, MYSQL_STMT *handle,
                         const struct buffer *text)
{
    int failed;

    mysql_limits_watch(session, false);
    failed = mysql_stmt_prepare(handle, text->data, text->len);
    return !mysql_watch_disarm(session->watch) && failed == 0;
}

/* max_prepared_stmt_count is shared by all sessions. At that limit, this
 * session releases its cached statements and tries once more. */
static bool prepare_text(struct db_session *session, MYSQL_STMT *handle,
                         const struct buffer *text)
{
    if (prepare_once(session, handle, text))
        return true;
    if (mysql_stmt_errno(handle) != ER_MAX_PREPARED_STMT_COUNT_REACHED)
        return false;
    mysql_cache_clear(session);
    return prepare_once(session, handle, text);
}

static enum status prepare(struct db_session *session, const struct db_sql *sql,
                           struct mysql_statement *made, struct diag *diag)
{
    struct buffer plain = BUFFER_EMPTY;
    my_bool no = 0;
    enum status status = STATUS_OK;

    made->handle = mysql_stmt_init(session->handle);
    if (made->handle == NULL)
        return diag_set(diag, STATUS_UNAVAILABLE, "out of memory");
    (void)mysql_stmt_attr_set(made->handle, STMT_ATTR_UPDATE_MAX_LENGTH, &no);
    mysql_scan_placeholders(sql->text, &plain, &made->placeholders);
    if (session->server->keeps_types && made->placeholders.nparams > 0)
        made->types = mem_alloc(made->placeholders.nparams *
                                sizeof(*made->types));
    session->round_trips++;
    if (!prepare_text(session, made->handle, &plain))
        status = prepare_error(session, made->handle, sql->text, diag);
    else if (mysql_stmt_param_count(made->handle) != made->placeholders.count)
        status = diag_set(diag, STATUS_PERMANENT,
                          "the server finds %lu parameters in a statement "
                          "where the host finds %zu",
                          mysql_stmt_param_count(made->handle),
                          made->placeholders.count);
    made->gives_rows = mysql_stmt_field_count(made->handle) > 0 ||
                       has_returning(sql->text);
    buffer_free(&plain);
    return status;
}

enum status mysql_cache_take(struct db_session *session,
                             const struct db_sql *sql,
                             const struct db_value *params, size_t nparams,
                             struct mysql_statement **statement,
                             struct diag *diag)
{
    struct mysql_statement *found = mysql_cache_find(session, sql, params,
                                                     nparams);
    enum status status;

    *statement = found;
    if (found != NULL)
        return STATUS_OK;
    if (sql->text.len == 0 ||
        memchr(sql->text.data, '\0', sql->text.len) != NULL)
        return diag_set(diag, STATUS_PERMANENT,
                        "a statement is empty or holds a NUL byte");
    status = mysql_guard(sql->text, sql->origin, false, session->host_tables,
                         diag);
    mysql_scratch_note(session, sql->text, sql->origin, false);
    if (status == STATUS_OK)
        status = mysql_owed_read(session, diag);
    if (status != STATUS_OK)
        return status;
    found = mem_alloc(sizeof(*found));
    found->text = (struct text){mem_copy_text(sql->text.data, sql->text.len),
                                sql->text.len};
    found->hash = sql->hash;
    found->origin = sql->origin;
    found->in_use = true;
    found->used = ++session->uses;
    status = prepare(session, sql, found, diag);
    if (status != STATUS_OK) {
        statement_free(found);
        return status;
    }
    /* An equal statement may already be cached, but in use. */
    if (find(session, sql, params, nparams) < 0)
        add(session, found);
    *statement = found;
    return STATUS_OK;
}

void mysql_cache_give(struct db_session *session,
                      struct mysql_statement *statement)
{
    (void)session;
    statement->in_use = false;
    (void)mysql_stmt_free_result(statement->handle);
    if (!statement->cached)
        statement_free(statement);
}

void mysql_cache_drop(struct db_session *session,
                      struct mysql_statement *statement)
{
    for (int i = 0; i < (int)SIZE(MYSQL_STATEMENTS); i++) {
        if (session->cache[i] == statement)
            session->cache[i] = NULL;
    }
    statement->cached = false;
    mysql_cache_give(session, statement);
}

void mysql_cache_drop_naming(struct db_session *session, const char *name)
{
    for (int i = 0; i < (int)SIZE(MYSQL_STATEMENTS); i++) {
        struct mysql_statement *statement = session->cache[i];

        if (statement == NULL ||
            (statement->origin == DB_HOST &&
             strcasestr(statement->text.data, name) == NULL))
            continue;
        session->cache[i] = NULL;
        statement->cached = false;
        if (!statement->in_use)
            statement_free(statement);
    }
}

void mysql_cache_clear(struct db_session *session)
{
    mysql_cache_drop_naming(session, "");
}
