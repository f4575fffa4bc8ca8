#include "driver/db/postgres/postgres.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "driver/db/postgres/postgres_narrow.h"

#include <stdio.h>
#include <stdlib.h>

/* Serializes table creation among the hosts of one schema. The number is
 * arbitrary, but must be the same in every version. */
#define SCRIPT_LOCK                                                            \
    "SELECT pg_advisory_xact_lock(5638276114023 + coalesce((SELECT"            \
    " oid::bigint FROM pg_catalog.pg_namespace"                                \
    " WHERE nspname = current_schema()), 0))"

/* --- one statement ------------------------------------------------------- */

/*
 * Wraps a statement so that it counts its own rows and fails on a wrong count.
 * The COMMIT after it in the pipeline then never runs. Checking the count on
 * the client would cost a round trip.
 */
static void append_counted(struct buffer *out, const struct db_sql *sql,
                           bool reads, size_t nparams)
{
    char sign = sql->origin == DB_HOST ? '?' : '$';

    buffer_append_string(out, "WITH moontide_rows AS (\n");
    buffer_append_text(out, sql->text);
    buffer_append_string(out, reads ? "\n" : "\nRETURNING 1");
    buffer_printf(
        out,
        ") SELECT CASE WHEN count(*) = %c%zu::bigint THEN 0 ELSE"
        " CAST('" PG_COUNT_PREFIX
        "a statement touched ' || count(*) || ' rows instead of ' || "
        "%c%zu::bigint || ': another process changed them" PG_COUNT_END
        "' AS integer) END FROM moontide_rows",
        sign, nparams + 1, sign, nparams + 1);
}

static bool only_reads(struct text sql)
{
    const char *end = sql.data + sql.len;
    const char *at = postgres_guard_skip(sql.data, end);

    return (end - at > 6 && strncasecmp(at, "SELECT", 6) == 0) ||
           (end - at > 6 && strncasecmp(at, "VALUES", 6) == 0);
}

/* A SELECT affects no rows. If the host expects a count for one, that is the
 * number of rows returned. */
static bool is_counted(const struct db_sql *sql, int64_t expect)
{
    if (expect == DB_ANY_ROWS)
        return false;
    return !only_reads(sql->text) || (sql->origin == DB_HOST && expect > 0);
}

static enum status send_counted(struct db_session *session,
                                const struct db_sql *sql,
                                const struct db_value *params, size_t nparams,
                                int64_t expect, size_t item, struct diag *diag)
{
    struct db_value *all = mem_grow(NULL, nparams + 1, sizeof(*all));
    struct db_sql counted;
    enum status status;

    buffer_clear(&session->text);
    append_counted(&session->text, sql, only_reads(sql->text), nparams);
    counted = db_sql_make(buffer_text(&session->text), sql->origin);
    if (nparams > 0)
        memcpy(all, params, nparams * sizeof(*all));
    all[nparams] = db_integer(expect);
    status = postgres_param_encode(&session->params, all, nparams + 1,
                                   sql->origin, diag);
    if (status == STATUS_OK)
        status = postgres_cache_send(session, &counted, &session->params, true,
                                     item, diag);
    mem_free(all);
    return status;
}

/* A function called by a query can write, so the server must enforce read-only
 * mode. The mode is set inside a savepoint, so that it ends with the
 * savepoint. */
static enum status send_reading(struct db_session *session,
                                const struct db_sql *sql, size_t item,
                                struct diag *diag)
{
    bool savepoint = session->in_transaction && session->writes;
    enum status status = STATUS_OK;

    if (savepoint)
        status = postgres_pipe_text(session, PG_SENT_SETTING,
                                    "SAVEPOINT moontide_read", diag);
    if (status == STATUS_OK)
        status = postgres_pipe_text(
            session, PG_SENT_SETTING,
            "SELECT set_config('transaction_read_only', 'on', true)", diag);
    if (status == STATUS_OK)
        status = postgres_cache_send(session, sql, &session->params, false,
                                     item, diag);
    session->origin = DB_HOST;
    if (status == STATUS_OK && savepoint)
        status = postgres_pipe_text(session, PG_SENT_SETTING,
                                    "RELEASE moontide_read", diag);
    return status;
}

/* A script's result may have any type, so it is requested as text. The host's
 * columns have a few known types, which are read in binary. */
enum status postgres_statement_send(struct db_session *session,
                                    const struct db_sql *sql,
                                    const struct db_value *params,
                                    size_t nparams, int64_t expect, size_t item,
                                    struct diag *diag)
{
    enum status status;

    if (is_counted(sql, expect))
        return send_counted(session, sql, params, nparams, expect, item, diag);
    status = postgres_param_encode(&session->params, params, nparams,
                                   sql->origin, diag);
    if (status != STATUS_OK)
        return status;
    if (sql->origin != DB_HOST && nparams > 0)
        postgres_guard_untyped(sql->text, session->params.types, nparams);
    if (sql->origin == DB_SCRIPT_READ)
        return send_reading(session, sql, item, diag);
    return postgres_cache_send(session, sql, &session->params,
                               sql->origin == DB_HOST, item, diag);
}

static enum status send_lead(struct db_session *session, struct db_lead *lead,
                             const struct db_sql *sql, struct diag *diag)
{
    return sql->alone ? postgres_pipe_open(session, diag)
                      : postgres_bulk_lead(session, lead->queue, lead->count,
                                           &lead->failed, diag);
}

/* Sends the queue and the statement. After OK, the caller reads the answers. */
static enum status send_one(struct db_session *session, struct db_lead *lead,
                            const struct db_sql *sql,
                            const struct db_value *params, size_t nparams,
                            struct diag *diag)
{
    enum status status = send_lead(session, lead, sql, diag);

    if (status != STATUS_OK)
        return status;
    status = postgres_statement_send(session, sql, params, nparams, DB_ANY_ROWS,
                                     PG_NO_ITEM, diag);
    return status == STATUS_OK
               ? STATUS_OK
               : postgres_bulk_drain(session, status, &lead->failed, diag);
}

static int64_t touched(PGresult *result)
{
    const char *status = PQcmdStatus(result);

    if (strncmp(status, "SELECT", 6) == 0)
        return 0;
    return strtoll(PQcmdTuples(result), NULL, 10);
}

static enum status run_one(struct db_session *session, struct db_lead *lead,
                           const struct db_sql *sql,
                           const struct db_value *params, size_t nparams,
                           struct db_rows **rows, int64_t *affected,
                           struct diag *diag)
{
    const bool streams = rows != NULL && sql->large;
    PGresult *result = NULL;
    enum status status = send_one(session, lead, sql, params, nparams, diag);

    if (status == STATUS_OK)
        status = streams ? postgres_stream_start(session, &lead->failed, diag)
                         : postgres_pipe_finish(session, &result, &lead->failed,
                                                diag);
    if (status == STATUS_PERMANENT && lead->failed < lead->count)
        postgres_columns_forget(session); /* a table may have been altered */
    if (affected != NULL)
        *affected = status == STATUS_OK ? touched(result) : 0;
    if (status == STATUS_OK && rows != NULL)
        *rows = streams ? postgres_rows_stream(session)
                        : postgres_rows_new(result);
    else
        PQclear(result);
    return status;
}

/* The path changes in round trips of its own, because DROP INDEX CONCURRENTLY
 * cannot share a transaction. */
static enum status run_narrow(struct db_session *session, struct db_lead *lead,
                              struct postgres_narrow narrow,
                              const struct db_sql *sql,
                              const struct db_value *params, size_t nparams,
                              struct db_rows **rows, int64_t *affected,
                              struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    struct db_sql changed;
    struct diag ignored;
    enum status status = send_lead(session, lead, sql, diag);

    if (status == STATUS_OK)
        status = postgres_narrow_begin(session, narrow, diag);
    if (status == STATUS_OK)
        status = postgres_pipe_finish(session, NULL, &lead->failed, diag);
    if (status != STATUS_OK)
        return status;
    postgres_narrow_text(session, narrow, sql->text, &text);
    changed = db_sql_make(buffer_text(&text), sql->origin);
    changed.alone = sql->alone;
    status = run_one(session, &(struct db_lead){.count = 0}, &changed, params,
                     nparams, rows, affected, diag);
    buffer_free(&text);
    /* This fails in an aborted transaction, whose rollback restores the path.
     */
    if (postgres_pipe_open(session, &ignored) == STATUS_OK &&
        postgres_narrow_end(session, narrow, &ignored) == STATUS_OK)
        (void)!postgres_pipe_finish(session, NULL, NULL, &ignored);
    return status;
}

/* The guard refuses DDL from a handler. */
enum status postgres_statement_behind(struct db_session *session,
                                      struct db_lead *lead,
                                      const struct db_sql *sql,
                                      const struct db_value *params,
                                      size_t nparams, struct db_rows **rows,
                                      int64_t *affected, struct diag *diag)
{
    if (sql->origin == DB_PERSON) {
        const struct postgres_narrow narrow = postgres_narrow_of(
            session, sql->text, sql->origin);

        if (narrow.statement || narrow.routine)
            return run_narrow(session, lead, narrow, sql, params, nparams, rows,
                              affected, diag);
    }
    return run_one(session, lead, sql, params, nparams, rows, affected, diag);
}

enum status postgres_statement_execute(struct db_session *session,
                                       const struct db_sql *sql,
                                       const struct db_value *params,
                                       size_t nparams, int64_t *affected,
                                       struct diag *diag)
{
    return postgres_statement_behind(session, &(struct db_lead){.count = 0},
                                     sql, params, nparams, NULL, affected,
                                     diag);
}

enum status postgres_statement_ask(struct db_session *session, const char *text,
                                   const struct db_value *params,
                                   size_t nparams, PGresult **result,
                                   struct diag *diag)
{
    struct db_sql sql = db_sql_make(text_of(text), DB_HOST);
    enum status status = send_one(session, &(struct db_lead){.count = 0}, &sql,
                                  params, nparams, diag);

    *result = NULL;
    return status == STATUS_OK
               ? postgres_pipe_finish(session, result, NULL, diag)
               : status;
}

enum status postgres_rows_query(struct db_session *session,
                                const struct db_sql *sql,
                                const struct db_value *params, size_t nparams,
                                struct db_rows **rows, struct diag *diag)
{
    PGresult *result = postgres_ahead_take(session, sql, params, nparams);

    if (result == NULL)
        return postgres_statement_behind(session, &(struct db_lead){.count = 0},
                                         sql, params, nparams, rows, NULL,
                                         diag);
    *rows = postgres_rows_new(result);
    return STATUS_OK;
}

/* --- scripts ------------------------------------------------------------- */

static size_t line_of(struct text script, const char *at)
{
    size_t line = 1;

    for (const char *c = script.data; c < at; c++)
        line += *c == '\n';
    return line;
}

/* The start of each statement of a script, for line numbers in errors. */
struct parts {
    const char **starts;
    size_t count;
    size_t capacity;
};

static void add_part(struct parts *parts, const char *at)
{
    if (parts->count == parts->capacity) {
        parts->capacity = parts->capacity == 0 ? 16 : 2 * parts->capacity;
        parts->starts = mem_grow(parts->starts, parts->capacity,
                                 sizeof(*parts->starts));
    }
    parts->starts[parts->count++] = at;
}

/* A script is sent at once, so the server computes the time that is left for
 * each statement. */
#define LONG_WAIT                                                              \
    "SELECT set_config('lock_timeout', greatest(250, 1000 * extract(epoch"     \
    " FROM current_setting('moontide.ddl_until')::timestamptz"                 \
    " - clock_timestamp()))::bigint::text, true)"

static enum status send_end_of_wait(struct db_session *session,
                                    struct diag *diag)
{
    buffer_clear(&session->text);
    buffer_printf(&session->text,
                  "SELECT set_config('moontide.ddl_until', (clock_timestamp()"
                  " + interval '%lld microseconds')::text, true)",
                  (long long)(session->ddl_until - clock_monotonic()));
    return postgres_pipe_text(session, PG_SENT_SETTING, session->text.data,
                              diag);
}

static enum status send_part(struct db_session *session, struct text part,
                             enum db_origin origin, size_t item,
                             struct diag *diag)
{
    const struct postgres_narrow narrow = postgres_narrow_of(session, part,
                                                             origin);
    enum status status = STATUS_OK;
    int sent_ok;

    if (origin != DB_HOST)
        status = postgres_guard_check_script(part, session->host_tables, diag);
    /* Readers queue behind a statement that waits. The limit stays, because
     * they also wait for the rest of the transaction. */
    if (status == STATUS_OK && postgres_guard_blocks(part))
        status = postgres_pipe_text(
            session, PG_SENT_SETTING,
            session->ddl_until != 0 ? LONG_WAIT : PG_BRIEF_WAIT, diag);
    if (status == STATUS_OK)
        status = postgres_narrow_begin(session, narrow, diag);
    if (status != STATUS_OK)
        return status;
    buffer_clear(&session->text);
    postgres_narrow_text(session, narrow, part, &session->text);
    sent_ok = PQsendQueryParams(session->conn, session->text.data, 0, NULL,
                                NULL, NULL, NULL, 0);
    status = postgres_pipe_note(session, PG_SENT_STATEMENT, -1, item, sent_ok,
                                diag);
    return status == STATUS_OK ? postgres_narrow_end(session, narrow, diag)
                               : status;
}

static enum status send_parts(struct db_session *session, struct text script,
                              enum db_origin origin, struct parts *parts,
                              struct diag *diag)
{
    const char *end = script.data + script.len;
    const char *at = script.data;
    enum status status = STATUS_OK;

    while (status == STATUS_OK && (at = postgres_guard_skip(at, end)) < end) {
        const char *tail = postgres_guard_end(at, end);

        add_part(parts, at);
        status = send_part(session, (struct text){at, (size_t)(tail - at)},
                           origin, parts->count - 1, diag);
        at = tail;
    }
    return status;
}

static enum status run_script(struct db_session *session, struct text script,
                              enum db_origin origin, struct parts *parts,
                              size_t *failed, struct diag *diag)
{
    bool own = !session->in_transaction; /* a script is atomic */
    enum status status = postgres_pipe_start(session, diag);
    enum status answered;
    struct diag unsent;

    if (status != STATUS_OK)
        return status;
    if (own)
        status = postgres_pipe_text(session, PG_SENT_SETTING, "BEGIN", diag);
    if (status == STATUS_OK && session->ddl_until != 0)
        status = send_end_of_wait(session, diag);
    if (status == STATUS_OK)
        status = postgres_pipe_text(session, PG_SENT_SETTING, SCRIPT_LOCK,
                                    diag);
    if (status == STATUS_OK)
        status = send_parts(session, script, origin, parts, diag);
    if (status == STATUS_OK && session->ddl_until != 0)
        status = postgres_pipe_text(session, PG_SENT_SETTING, PG_BRIEF_WAIT,
                                    diag);
    if (status == STATUS_OK && own)
        status = postgres_pipe_text(session, PG_SENT_COMMIT, "COMMIT", diag);
    if (status == STATUS_LOST) {
        postgres_connect_close(session);
        return status;
    }
    if (status != STATUS_OK)
        *failed = parts->count - 1;
    unsent = *diag;
    answered = postgres_pipe_finish(session, NULL, failed, diag);
    if (answered == STATUS_OK && status != STATUS_OK)
        *diag = unsent;
    return answered != STATUS_OK ? answered : status;
}

/* Rolls back the transaction that a failed script began. */
static void end_own(struct db_session *session)
{
    if (session->conn == NULL ||
        PQtransactionStatus(session->conn) == PQTRANS_IDLE ||
        postgres_pipe_start(session, NULL) != STATUS_OK ||
        postgres_pipe_text(session, PG_SENT_SETTING, "ROLLBACK", NULL) !=
            STATUS_OK)
        return;
    (void)!postgres_pipe_finish(session, NULL, NULL, NULL);
}

#define INDEX_EXISTS                                                           \
    "SELECT 1 FROM pg_catalog.pg_index,"                                       \
    " coalesce(nullif(?1::text, ''), quote_ident(current_schema())) AS s"      \
    " WHERE indexrelid = to_regclass(s || '.' || ?2::text)"                    \
    " AND indrelid = to_regclass(s || '.' || ?3::text)"

/* CREATE INDEX IF NOT EXISTS waits for all writers of its table, even if the
 * index exists. Replaces such statements with spaces, keeping the line numbers.
 */
static enum status blank_existing_indexes(struct db_session *session,
                                          struct buffer *script,
                                          struct diag *diag)
{
    const char *at = script->data, *end = at + script->len;
    enum status status = STATUS_OK;

    while (status == STATUS_OK && (at = postgres_guard_skip(at, end)) < end) {
        const char *tail = postgres_guard_end(at, end);
        struct postgres_index index;
        PGresult *found = NULL;

        if (postgres_guard_index(at, tail, &index))
            status = postgres_statement_ask(
                session, INDEX_EXISTS,
                (struct db_value[]){db_text_value(index.schema),
                                    db_text_value(index.name),
                                    db_text_value(index.table)},
                3, &found, diag);
        for (; at < tail; at++)
            if (PQntuples(found) > 0 && *at != '\n')
                script->data[at - script->data] = ' ';
        PQclear(found);
    }
    return status;
}

enum status postgres_statement_script(struct db_session *session,
                                      struct text script, enum db_origin origin,
                                      struct diag *diag)
{
    struct parts parts = {.count = 0};
    struct buffer copy = BUFFER_EMPTY;
    size_t failed = SIZE_MAX;
    enum status status = STATUS_OK;

    if (script.len > INT32_MAX / 2 ||
        (script.len > 0 && memchr(script.data, '\0', script.len) != NULL))
        return diag_set(diag, STATUS_PERMANENT,
                        "the script is too long or holds a NUL byte");
    postgres_columns_forget(session);
    if (origin == DB_SCRIPT && script.len > 0) {
        /* The script may recreate a type that was rolled back. */
        postgres_cache_forget_scripted(session);
        buffer_append_text(&copy, script);
        status = blank_existing_indexes(session, &copy, diag);
        script = buffer_text(&copy);
    }
    if (status == STATUS_OK)
        status = run_script(session, script, origin, &parts, &failed, diag);
    if (status != STATUS_OK && failed < parts.count)
        (void)diag_wrap(diag, "line %zu of the script",
                        line_of(script, parts.starts[failed]));
    if (status != STATUS_OK && !session->in_transaction)
        end_own(session);
    mem_free(parts.starts);
    buffer_free(&copy);
    return status;
}
