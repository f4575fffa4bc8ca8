#include "driver/db/mysql/mysql_session.h"

#include "base/memory.h"
#include "driver/db/client_library.h"
#include "driver/db/url.h"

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
    return session->broken ? -1 : mysql_client.socket(session->handle);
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

/* --- statements ----------------------------------------------------------- */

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
        return mysql_transaction_end_reading(session, status, diag);
    return mysql_transaction_commit(session, diag);
}

static enum status execute_behind(struct db_session *session,
                                  struct db_lead *lead,
                                  const struct db_sql *sql,
                                  const struct db_value *params, size_t nparams,
                                  int64_t *affected, struct diag *diag)
{
    enum status status = mysql_connect_check(session, diag);

    if (status == STATUS_OK)
        status = mysql_statement_execute(session, lead, sql, params, nparams,
                                         affected, diag);
    if (status == STATUS_OK && !session->in_transaction)
        status = mysql_fence_check(session, diag);
    return mysql_transaction_end_alone(session, status, diag);
}

static enum status query_behind(struct db_session *session,
                                struct db_lead *lead, const struct db_sql *sql,
                                const struct db_value *params, size_t nparams,
                                struct db_rows **rows, struct diag *diag)
{
    enum status status = mysql_connect_check(session, diag);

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
    if (mysql_transaction_end_alone(session, status, diag) == STATUS_OK)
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
    (void)(reads ? mysql_transaction_end_reading
                 : mysql_transaction_end_alone)(session, STATUS_OK, NULL);
}

static enum status lookup_behind(struct db_session *session,
                                 const struct db_queued *queue, size_t count,
                                 size_t *failed, const struct db_table *table,
                                 const struct text *keys, size_t nkeys,
                                 db_lookup_fn fn, void *arg, struct diag *diag)
{
    struct db_lead lead = {queue, count, count};
    enum status status = mysql_connect_check(session, diag);

    if (status == STATUS_OK)
        status = mysql_lookup(session, &lead, table, keys, nkeys, fn, arg,
                              diag);
    *failed = lead.failed;
    return mysql_transaction_end_reading(session, status, diag);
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
        return mysql_connect_check(session, diag);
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
    return mysql_transaction_end_alone(session, status, diag);
}

static enum status create_table(struct db_session *session,
                                const struct db_shape *shape, struct diag *diag)
{
    enum status status = check_ddl(session, diag);

    if (status == STATUS_OK)
        status = mysql_shape_create(session, shape, diag);
    return mysql_transaction_end_alone(session, status, diag);
}

static enum status alter_table(struct db_session *session,
                               const struct db_alteration *alteration,
                               struct diag *diag)
{
    enum status status = check_ddl(session, diag);

    if (status == STATUS_OK)
        status = mysql_shape_alter(session, alteration, diag);
    return mysql_transaction_end_alone(session, status, diag);
}

static enum status describe_table(struct db_session *session, const char *name,
                                  struct arena *arena, struct db_shape *shape,
                                  bool *exists, struct diag *diag)
{
    enum status status = mysql_connect_check(session, diag);

    if (status == STATUS_OK)
        status = mysql_shape_describe(session, name, arena, shape, exists,
                                      diag);
    return mysql_transaction_end_alone(session, status, diag);
}

#define NOW_QUERY "SELECT CAST(UTC_TIMESTAMP(6) AS DATETIME(6))"

static enum status now(struct db_session *session, int64_t *now_us,
                       struct diag *diag)
{
    struct db_sql sql = db_sql_make(TEXT_LITERAL(NOW_QUERY), DB_HOST);
    struct db_rows *rows;
    enum status status = mysql_connect_check(session, diag);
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
    enum status status = mysql_connect_check(session, diag);

    if (status != STATUS_OK)
        return status;
    session->touched = true;
    return mysql_transaction_end_alone(
        session, mysql_fence_writable(session, diag), diag);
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

/* Only records the wait. mysql_limits_append applies it before a script's next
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

struct client_library client_library_chosen(void)
{
    return (struct client_library){.databases = "MariaDB and MySQL",
                                   .name = mysql_client.name,
                                   .version = mysql_get_client_info()};
}

const struct db_driver db_mysql_driver = {
    .dialect = dialect_of,
    .accepts = mysql_url_accepts,
    .scratch = mysql_scratch,
    .scratch_url = mysql_scratch_url,
    .renew = mysql_scratch_renew,
    .dropped = mysql_cache_drop_naming,
    .connect = connect_server,
    .disconnect = disconnect,
    .reconnect = reconnect,
    .socket = socket_of,
    .busy_timeout = mysql_limits_busy_timeout,
    .server_id = server_id,
    .unproven = unproven,
    .check_writable = check_writable,
    .begin = mysql_transaction_begin,
    .begin_schema = mysql_transaction_begin_schema,
    .run = run,
    .rollback = mysql_transaction_rollback,
    .savepoint = mysql_transaction_savepoint,
    .rollback_to = mysql_transaction_rollback_to,
    .release = mysql_transaction_release,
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
