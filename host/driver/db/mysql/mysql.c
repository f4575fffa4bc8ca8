#include "driver/db/mysql/mysql_session.h"

#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/url.h"

#include <stdio.h>

/* --- session -------------------------------------------------------------- */

static void disconnect(struct db_session *session)
{
    mysql_connect_close(session);
    mysql_url_free(&session->url);
    arena_free(&session->params);
    buffer_free(&session->text);
    mem_free(session);
}

static enum status connect_server(const struct db_options *options,
                                  struct db_session **session,
                                  struct diag *diag)
{
    struct db_session *made = mem_alloc(sizeof(*made));
    enum status status;

    made->read_only = options->read_only;
    made->foreign = options->foreign;
    made->busy_timeout = options->busy_timeout;
    made->silence = options->silence;
    made->host_tables = options->host_tables;
    status = mysql_url_parse(options->url, &made->url, diag);
    if (status == STATUS_OK)
        status = mysql_connect_open(made, diag);
    if (status != STATUS_OK) {
        db_url_conceal(options->url, "/?", diag);
        disconnect(made);
        return status;
    }
    *session = made;
    return STATUS_OK;
}

static int socket_of(const struct db_session *session)
{
    return session->broken ? -1 : mysql_get_socket(session->handle);
}

static uint64_t server_id(const struct db_session *session)
{
    return session->server_id;
}

static const char *unproven(const struct db_session *session)
{
    return session->unproven;
}

static enum status reconnect(struct db_session *session, const char *url,
                             struct diag *diag)
{
    struct mysql_url renewed = {.host = NULL};

    mysql_connect_close(session);
    if (mysql_url_parse(url, &renewed, NULL) == STATUS_OK) {
        const struct mysql_url former = session->url;

        session->url = renewed;
        renewed = former;
    }
    mysql_url_free(&renewed);
    return mysql_connect_open(session, diag);
}

static enum status check_usable(struct db_session *session, struct diag *diag)
{
    mysql_connect_revive(session);
    if (!session->broken)
        return STATUS_OK;
    return diag_set(diag, STATUS_LOST,
                    "the connection to the database is lost");
}

/* --- transactions --------------------------------------------------------- */

static void begun(struct db_session *session, bool writes)
{
    session->writes = writes;
    session->in_transaction = true;
    session->schema = false;
    session->gone = false;
}

/* Ends the implicit transaction of a statement that ran outside an explicit
 * one. */
static enum status end_alone(struct db_session *session, enum status status,
                             struct diag *diag)
{
    struct diag unseen;

    if (session->in_transaction || session->broken)
        return status;
    if (session->touched && status == STATUS_OK)
        status = mysql_statement_run(session, "COMMIT", diag);
    else if (session->touched &&
             mysql_statement_run(session, "ROLLBACK", &unseen) != STATUS_OK)
        session->broken = true;
    session->touched = false;
    return status;
}

/* Like end_alone, after statements that have only read. */
static enum status end_reading(struct db_session *session, enum status status,
                               struct diag *diag)
{
    if (status != STATUS_OK || session->in_transaction || session->broken ||
        !session->touched)
        return end_alone(session, status, diag);
    session->touched = false;
    return mysql_owed_send(session, "COMMIT", diag);
}

/* Without autocommit, the first statement begins the transaction. A read-only
 * transaction sets its isolation level and snapshot in one round trip. */
static enum status begin(struct db_session *session, bool write,
                         struct diag *diag)
{
    enum status status = check_usable(session, diag);

    if (status == STATUS_OK) /* an earlier result may still be open */
        status = end_alone(session, status, diag);
    if (status == STATUS_OK && !write) {
        status = mysql_statement_run_two(
            session, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
            "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY", diag);
        session->touched = true;
    } else if (status == STATUS_OK) {
        status = mysql_galera_begin(session, diag);
    }
    if (status == STATUS_OK)
        begun(session, write);
    return status;
}

static enum status end_transaction(struct db_session *session, const char *how,
                                   struct diag *diag)
{
    enum status status = STATUS_OK;

    mysql_rows_end_all(session);
    session->guarded = false;
    if (session->touched)
        status = session->writes ? mysql_statement_run(session, how, diag)
                                 : mysql_owed_send(session, how, diag);
    session->touched = false;
    return status;
}

static enum status run_query_int(struct db_session *session, const char *text,
                                 int64_t *value, struct diag *diag)
{
    struct db_sql sql = db_sql_make(text_of(text), DB_HOST);
    struct db_rows *rows;
    enum status status;
    bool more;

    *value = 0;
    status = mysql_rows_query(session, &sql, NULL, 0, &rows, diag);
    if (status != STATUS_OK)
        return status;
    status = mysql_rows_next(rows, &more, diag);
    if (status == STATUS_OK && more && mysql_value_type(rows, 0) != DB_NULL)
        *value = mysql_value_int64(rows, 0);
    mysql_rows_close(rows);
    return status;
}

static bool release_schema_lock(struct db_session *session)
{
    char text[128];

    (void)snprintf(text, sizeof(text), "DO RELEASE_LOCK(%s)",
                   session->server->schema_lock);
    return mysql_statement_run(session, text, NULL) == STATUS_OK;
}

/* DDL commits implicitly, so a transaction cannot exclude another host that
 * creates tables. A lock named after the database is used instead. */
static enum status begin_schema(struct db_session *session, struct diag *diag)
{
    int64_t seconds = session->busy_timeout / CLOCK_SECOND;
    int64_t got = 0;
    char text[128];
    enum status status = check_usable(session, diag);

    if (status == STATUS_OK)
        status = mysql_fence_check(session, diag);
    if (status != STATUS_OK)
        return status;
    (void)snprintf(text, sizeof(text), "SELECT GET_LOCK(%s, %d)",
                   session->server->schema_lock,
                   seconds < 1 ? 1 : (int)seconds);
    status = run_query_int(session, text, &got, diag);
    if (status != STATUS_OK)
        return status;
    if (got != 1)
        return diag_set(diag, STATUS_CONFLICT,
                        "another program is creating tables in this database; "
                        "timed out after %.1f seconds",
                        (double)session->busy_timeout / CLOCK_SECOND);
    status = mysql_galera_lock_schema(session, diag);
    if (status != STATUS_OK) {
        session->broken = session->broken || !release_schema_lock(session);
        return status;
    }
    begun(session, true);
    session->schema = true;
    return STATUS_OK;
}

static bool end_schema(struct db_session *session)
{
    if (!session->schema)
        return true;
    session->schema = false;
    mysql_galera_unlock_schema(session);
    return release_schema_lock(session);
}

static bool roll_back(struct db_session *session, struct diag *why)
{
    enum status status = STATUS_LOST;

    session->in_transaction = false;
    session->gone = false;
    if (!session->broken)
        status = end_transaction(session, "ROLLBACK", why);
    if (session->broken || status != STATUS_OK || !end_schema(session))
        session->broken = true;
    session->schema = false;
    return !session->broken;
}

/* The transaction ends whether or not COMMIT succeeds, but only some errors
 * prove that nothing was committed. */
static enum status commit(struct db_session *session, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (session->gone) {
        (void)roll_back(session, NULL);
        return diag_set(diag, STATUS_CONFLICT,
                        "the server rolled the transaction back early; nothing "
                        "was committed");
    }
    mysql_rows_end_all(session);
    if (session->writes && session->touched)
        status = mysql_fence_check(session, diag);
    if (status == STATUS_OK)
        status = mysql_galera_check_commit(session, diag);
    if (status == STATUS_OK)
        status = end_transaction(session, "COMMIT", diag);
    if (status != STATUS_OK && status != STATUS_CONFLICT) {
        session->broken = true;
        if (diag != NULL)
            diag->status = STATUS_LOST;
        return STATUS_LOST;
    }
    if (status == STATUS_OK) {
        session->in_transaction = false;
        /* The COMMIT succeeded, so the next call reports the lost
         * connection. */
        if (!end_schema(session))
            session->broken = true;
    }
    return status;
}

static enum status run(struct db_session *session,
                       const struct db_queued *queue, size_t count,
                       enum db_ending end, size_t *failed, struct diag *diag)
{
    enum status status;

    mysql_connect_revive(session);
    status = mysql_queue_run(
        session, queue, count,
        end != DB_END_NONE && session->writes && !session->gone, failed, diag);
    if (status != STATUS_OK && session->fence_sent && !session->broken)
        (void)!mysql_fence_check(session, NULL);
    if (status != STATUS_OK || end == DB_END_NONE)
        return end_reading(session, status, diag);
    return commit(session, diag);
}

static enum status execute_behind(struct db_session *session,
                                  struct db_lead *lead,
                                  const struct db_sql *sql,
                                  const struct db_value *params, size_t nparams,
                                  int64_t *affected, struct diag *diag)
{
    enum status status = check_usable(session, diag);

    if (status == STATUS_OK)
        status = mysql_statement_execute(session, lead, sql, params, nparams,
                                         affected, diag);
    if (status == STATUS_OK && !session->in_transaction)
        status = mysql_fence_check(session, diag);
    return end_alone(session, status, diag);
}

static enum status query_behind(struct db_session *session,
                                struct db_lead *lead, const struct db_sql *sql,
                                const struct db_value *params, size_t nparams,
                                struct db_rows **rows, struct diag *diag)
{
    enum status status = check_usable(session, diag);

    if (status == STATUS_OK && !session->in_transaction &&
        mysql_statement_writes(sql->text))
        status = mysql_fence_check(session, diag);
    if (status != STATUS_OK)
        return status;
    status = mysql_rows_behind(session, lead, sql, params, nparams, rows, diag);
    /* Rows are still streaming, so the transaction ends when the result is
     * closed. */
    if (status == STATUS_OK && session->streaming != NULL &&
        !mysql_statement_writes(sql->text))
        return STATUS_OK;
    if (end_alone(session, status, diag) == STATUS_OK)
        return STATUS_OK;
    if (status == STATUS_OK) {
        mysql_rows_close(*rows);
        *rows = NULL;
        return STATUS_LOST;
    }
    return status;
}

static enum status execute(struct db_session *session, const struct db_sql *sql,
                           const struct db_value *params, size_t nparams,
                           int64_t *affected, struct diag *diag)
{
    return execute_behind(session, NULL, sql, params, nparams, affected, diag);
}

static enum status query(struct db_session *session, const struct db_sql *sql,
                         const struct db_value *params, size_t nparams,
                         struct db_rows **rows, struct diag *diag)
{
    return query_behind(session, NULL, sql, params, nparams, rows, diag);
}

static enum status behind(struct db_session *session, struct db_lead *lead,
                          const struct db_sql *sql,
                          const struct db_value *params, size_t nparams,
                          struct db_rows **rows, int64_t *affected,
                          struct diag *diag)
{
    return rows != NULL
               ? query_behind(session, lead, sql, params, nparams, rows, diag)
               : execute_behind(session, lead, sql, params, nparams, affected,
                                diag);
}

static void close_rows(struct db_rows *rows)
{
    struct db_session *session = ((struct mysql_rows *)rows)->session;
    const struct mysql_statement *statement = ((struct mysql_rows *)rows)
                                                  ->statement;
    /* A user's query may have called a function that writes. */
    const bool reads = statement != NULL && statement->origin == DB_HOST;

    mysql_rows_close(rows);
    (void)(reads ? end_reading : end_alone)(session, STATUS_OK, NULL);
}

static enum status lookup_behind(struct db_session *session,
                                 const struct db_queued *queue, size_t count,
                                 size_t *failed, const struct db_table *table,
                                 const struct text *keys, size_t nkeys,
                                 db_lookup_fn fn, void *arg, struct diag *diag)
{
    struct db_lead lead = {queue, count, count};
    enum status status = check_usable(session, diag);

    if (status == STATUS_OK)
        status = mysql_lookup(session, &lead, table, keys, nkeys, fn, arg,
                              diag);
    *failed = lead.failed;
    return end_reading(session, status, diag);
}

static enum status lookup(struct db_session *session,
                          const struct db_table *table, const struct text *keys,
                          size_t nkeys, db_lookup_fn fn, void *arg,
                          struct diag *diag)
{
    size_t failed;

    return lookup_behind(session, NULL, 0, &failed, table, keys, nkeys, fn, arg,
                         diag);
}

/* Refuses DDL in an ordinary transaction, because it would commit the
 * transaction's earlier work. */
static enum status check_ddl(struct db_session *session, struct diag *diag)
{
    if (!session->in_transaction || session->schema)
        return check_usable(session, diag);
    return diag_set(diag, STATUS_PERMANENT,
                    "tables cannot be created inside a transaction: this "
                    "database would commit it");
}

static enum status script(struct db_session *session, struct text text,
                          enum db_origin origin, struct diag *diag)
{
    enum status status = check_ddl(session, diag);

    if (status == STATUS_OK)
        status = mysql_statement_script(session, text, origin, diag);
    return end_alone(session, status, diag);
}

static enum status create_table(struct db_session *session,
                                const struct db_shape *shape, struct diag *diag)
{
    enum status status = check_ddl(session, diag);

    if (status == STATUS_OK)
        status = mysql_shape_create(session, shape, diag);
    return end_alone(session, status, diag);
}

static enum status alter_table(struct db_session *session,
                               const struct db_alteration *alteration,
                               struct diag *diag)
{
    enum status status = check_ddl(session, diag);

    if (status == STATUS_OK)
        status = mysql_shape_alter(session, alteration, diag);
    return end_alone(session, status, diag);
}

static enum status describe_table(struct db_session *session, const char *name,
                                  struct arena *arena, struct db_shape *shape,
                                  bool *exists, struct diag *diag)
{
    enum status status = check_usable(session, diag);

    if (status == STATUS_OK)
        status = mysql_shape_describe(session, name, arena, shape, exists,
                                      diag);
    return end_alone(session, status, diag);
}

static enum status run_numbered(struct db_session *session, const char *what,
                                int depth, struct diag *diag)
{
    char text[64];

    if (session->gone)
        return diag_set(diag, STATUS_CONFLICT,
                        "the server rolled the whole transaction back");
    if (session->broken)
        return check_usable(session, diag);
    (void)snprintf(text, sizeof(text), "%s moontide_%d", what, depth);
    session->touched = true;
    return mysql_statement_run(session, text, diag);
}

static enum status savepoint(struct db_session *session, int depth,
                             struct diag *diag)
{
    return run_numbered(session, "SAVEPOINT", depth, diag);
}

static enum status release(struct db_session *session, int depth,
                           struct diag *diag)
{
    return run_numbered(session, "RELEASE SAVEPOINT", depth, diag);
}

/* The savepoint needs no release: the next one at this depth replaces it. */
static enum status rollback_to(struct db_session *session, int depth,
                               struct diag *diag)
{
    return run_numbered(session, "ROLLBACK TO SAVEPOINT", depth, diag);
}

#define NOW_QUERY "SELECT CAST(UTC_TIMESTAMP(6) AS DATETIME(6))"

static enum status now(struct db_session *session, int64_t *now_us,
                       struct diag *diag)
{
    struct db_sql sql = db_sql_make(TEXT_LITERAL(NOW_QUERY), DB_HOST);
    struct db_rows *rows;
    enum status status = check_usable(session, diag);
    bool touched = session->touched;
    bool more;

    if (status == STATUS_OK)
        status = mysql_rows_query(session, &sql, NULL, 0, &rows, diag);
    if (status != STATUS_OK)
        return status;
    status = mysql_rows_next(rows, &more, diag);
    if (status == STATUS_OK)
        *now_us = mysql_value_timestamp(rows, 0);
    mysql_rows_close(rows);
    session->touched = touched; /* reading the clock touches no table */
    return status;
}

static enum status check_writable(struct db_session *session, struct diag *diag)
{
    enum status status = check_usable(session, diag);

    if (status != STATUS_OK)
        return status;
    session->touched = true;
    return end_alone(session, mysql_fence_writable(session, diag), diag);
}

/* The server does not show metadata locks by default, so this takes every
 * transaction that may use the database. It fails without the privilege
 * PROCESS. */
static const char DDL_BLOCKERS[] =
    "SELECT DISTINCT CONCAT(p.id, ' ', t.trx_started)"
    " FROM information_schema.innodb_trx AS t"
    " JOIN information_schema.processlist AS p ON p.id = t.trx_mysql_thread_id"
    " WHERE (p.db IS NULL OR p.db = DATABASE() OR LOCATE(DATABASE(), p.info))"
    " AND p.id <> CONNECTION_ID() AND ?1 <> ''";

static void ddl_wait(struct db_session *session, int64_t until)
{
    session->ddl_until = until;
}

static int64_t session_id(const struct db_session *session)
{
    return session->handle != NULL ? (int64_t)mysql_thread_id(session->handle)
                                   : 0;
}

static int64_t round_trips(const struct db_session *session)
{
    return session->round_trips;
}

/* Only records the wait. mysql_connect_limits applies it before a script's next
 * statement. */
static const char *lock_wait(struct db_session *session, enum db_wait wait)
{
    session->script_wait = wait == DB_WAIT_BATCH ? DB_WAIT_SHORT : wait;
    return NULL;
}

static void set_watch(struct db_session *session, const atomic_bool *abandoned)
{
    /* The watch thread must not keep the former flag. */
    (void)mysql_watch_disarm(session->watch);
    session->abandoned = abandoned;
}

static void set_deadline(struct db_session *session, int64_t at_us)
{
    session->deadline = at_us;
}

static const struct db_dialect *dialect_of(const struct db_session *session)
{
    return &session->server->dialect;
}

const struct db_driver db_mysql_driver = {
    .dialect = dialect_of,
    .accepts = mysql_url_accepts,
    .scratch = mysql_scratch,
    .connect = connect_server,
    .disconnect = disconnect,
    .reconnect = reconnect,
    .socket = socket_of,
    .busy_timeout = mysql_connect_busy_timeout,
    .server_id = server_id,
    .unproven = unproven,
    .check_writable = check_writable,
    .begin = begin,
    .begin_schema = begin_schema,
    .run = run,
    .rollback = roll_back,
    .savepoint = savepoint,
    .rollback_to = rollback_to,
    .release = release,
    .execute = execute,
    .query = query,
    .behind = behind,
    .lookup = lookup,
    .lookup_behind = lookup_behind,
    .script = script,
    .now = now,
    .now_query = NOW_QUERY,
    .round_trips = round_trips,
    .session_id = session_id,
    .deadline = set_deadline,
    .watch = set_watch,
    .lock_wait = lock_wait,
    .ddl_blockers = DDL_BLOCKERS,
    .ddl_wait = ddl_wait,
    .traits = &mysql_traits,
    .alter_table = alter_table,
    .create_table = create_table,
    .describe_table = describe_table,
    .print_name = mysql_shape_name,
    .print_table = mysql_shape_print,
    .column_fits = mysql_shape_fits,
    .next = mysql_rows_next,
    .rows_close = close_rows,
    .columns = mysql_rows_columns,
    .rows_stop = mysql_rows_stop,
    .column_name = mysql_rows_column_name,
    .column_type = mysql_value_type,
    .get_int64 = mysql_value_int64,
    .get_double = mysql_value_double,
    .get_bool = mysql_value_bool,
    .get_text = mysql_value_text,
    .get_timestamp = mysql_value_timestamp,
    .get_uuid = mysql_value_uuid,
};
