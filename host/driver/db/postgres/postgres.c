#include "driver/db/postgres/postgres.h"

#include "base/hash.h"
#include "base/memory.h"
#include "driver/db/listener_kind.h"

/* --- session ------------------------------------------------------------- */

static void disconnect(struct db_session *session)
{
    postgres_connect_close(session);
    postgres_cache_clear(session);
    postgres_param_free(&session->params);
    buffer_free(&session->text);
    buffer_free(&session->settings);
    mem_free(session->commands);
    mem_free(session->url);
    mem_free(session);
}

static enum status connect_server(const struct db_options *options,
                                  struct db_session **session,
                                  struct diag *diag)
{
    struct db_session *made = mem_alloc(sizeof(*made));
    enum status status;

    made->url = mem_copy_text(options->url, strlen(options->url));
    made->read_only = options->read_only;
    made->foreign = options->foreign;
    made->prepare = !options->no_prepare;
    made->busy_timeout = options->busy_timeout;
    made->silence = options->silence;
    made->host_tables = options->host_tables;
    status = postgres_connect_open(made, diag);
    if (status != STATUS_OK) {
        disconnect(made);
        return status;
    }
    *session = made;
    return STATUS_OK;
}

static int socket_of(const struct db_session *session)
{
    return PQsocket(session->conn);
}

static uint64_t server_id(const struct db_session *session)
{
    return hash_fnv1a64(text_of(session->server_identity));
}

static const char *unproven(const struct db_session *session)
{
    const char *version = PQparameterStatus(session->conn, "server_version");

    if (PQparameterStatus(session->conn, "crdb_version") != NULL)
        return "CockroachDB";
    return version != NULL && strstr(version, "-YB-") != NULL ? "YugabyteDB"
                                                              : NULL;
}

static enum status reconnect(struct db_session *session, const char *url,
                             struct diag *diag)
{
    postgres_connect_close(session);
    session->in_transaction = false;
    mem_free(session->url);
    session->url = mem_copy_text(url, strlen(url));
    return postgres_connect_open(session, diag);
}

static void set_watch(struct db_session *session, const atomic_bool *abandoned)
{
    session->abandoned = abandoned;
}

static void set_deadline(struct db_session *session, int64_t at_us)
{
    session->deadline = at_us;
}

/* The server looks for a deadlock after deadlock_timeout, by default 1 s. */
static const char *wait_statement(struct db_session *session, enum db_wait wait)
{
    if (wait == DB_WAIT_LEAST || wait == DB_WAIT_NONE)
        return "SET LOCAL lock_timeout = 20";
    if (wait == DB_WAIT_SHORT)
        return "SET LOCAL lock_timeout = 50";
    if (wait != DB_WAIT_USUAL)
        return PG_BRIEF_WAIT;
    (void)snprintf(session->usual_wait, sizeof(session->usual_wait),
                   "SET LOCAL lock_timeout = %lld",
                   (long long)(session->busy_timeout / 1000));
    return session->usual_wait;
}

/* A limit that is set before the first statement travels with BEGIN, which
 * saves a round trip. */
static const char *lock_wait(struct db_session *session, enum db_wait wait)
{
    if (!session->begin_pending)
        return wait_statement(session, wait);
    session->first_wait = wait_statement(session, wait);
    return NULL;
}

/* A lock timeout does not name its table, so this takes every table that the
 * DDL names, directly or through an index. */
static const char DDL_BLOCKERS[] =
    "SELECT DISTINCT l.virtualtransaction"
    " FROM regexp_split_to_array(lower(?1::text), '[^[:alnum:]_]+') AS words,"
    " pg_catalog.pg_class AS c"
    " LEFT JOIN pg_catalog.pg_index AS i ON i.indexrelid = c.oid"
    " JOIN pg_catalog.pg_locks AS l ON l.relation = coalesce(i.indrelid, c.oid)"
    " JOIN pg_catalog.pg_database AS d ON d.oid = l.database"
    " WHERE d.datname = current_database() AND l.mode <> 'SIReadLock'"
    " AND l.pid IS DISTINCT FROM pg_backend_pid()"
    " AND lower(c.relname) = ANY (words) AND (pg_table_is_visible(c.oid)"
    " OR c.relnamespace::regnamespace::text = ANY (words))";

static void ddl_wait(struct db_session *session, int64_t until)
{
    session->ddl_until = until;
}

static int64_t session_id(const struct db_session *session)
{
    return postgres_changes_backend(session) ? 0 : session->server_pid;
}

static int64_t round_trips(const struct db_session *session)
{
    return session->round_trips;
}

/* --- transactions -------------------------------------------------------- */

static enum status begin(struct db_session *session, bool write,
                         struct diag *diag)
{
    if (session->conn == NULL || PQstatus(session->conn) == CONNECTION_BAD)
        return diag_set(diag, STATUS_LOST,
                        "the connection to the database is lost");
    session->in_transaction = true;
    session->writes = write && !session->read_only;
    session->begin_pending = true;
    session->first_wait = NULL;
    session->nsteps = 0;
    return STATUS_OK;
}

static void forget_transaction(struct db_session *session)
{
    session->in_transaction = false;
    session->begin_pending = false;
    session->nsteps = 0;
    postgres_ahead_withdraw(session);
}

static bool roll_back(struct db_session *session, struct diag *why)
{
    /* A reader holds no row locks, so nobody depends on the answer. A pooler
     * could give the next pipeline to another server. */
    const bool waits = session->writes || !session->prepare ||
                       session->cancelled || session->streaming;
    const int64_t deadline = session->deadline;
    enum status status;

    forget_transaction(session);
    if (session->in_flight) /* this transaction has sent nothing */
        return true;
    if (session->conn == NULL || PQstatus(session->conn) == CONNECTION_BAD)
        return false;
    if (session->rolls_back ||
        PQtransactionStatus(session->conn) == PQTRANS_IDLE)
        return true;
    session->deadline = 0; /* ROLLBACK must not be interrupted */
    status = postgres_pipe_start(session, why);
    if (status == STATUS_OK)
        status = postgres_pipe_text(session, PG_SENT_SETTING, "ROLLBACK", why);
    if (status == STATUS_OK)
        status = waits ? postgres_pipe_finish(session, NULL, NULL, why)
                       : postgres_pipe_leave_rollback(session, why);
    session->deadline = deadline;
    return status == STATUS_OK;
}

static enum status run(struct db_session *session,
                       const struct db_queued *queue, size_t count,
                       enum db_ending end, size_t *failed, struct diag *diag)
{
    enum status status = STATUS_OK;

    /* If the transaction has sent and queued nothing, no COMMIT is needed. */
    if (count > 0 || !session->begin_pending)
        status = postgres_bulk_run(session, queue, count, end, failed, diag);
    if (end != DB_END_NONE && status == STATUS_OK)
        forget_transaction(session);
    return status;
}

/* DB_END_LEAVE needs a session of its own. Its pipeline has two parts, which a
 * pooler may send to different servers. */
static bool leaves(const struct db_session *session)
{
    return session->prepare;
}

static enum status answer(struct db_session *session, size_t *failed,
                          struct diag *diag)
{
    enum status status = STATUS_OK;

    if (session->conn == NULL)
        status = diag_set(diag, STATUS_LOST,
                          "the connection to the database is lost");
    else if (session->in_flight)
        status = postgres_pipe_answer(session, failed, diag);
    /* Forget the cached columns, because a table may have been altered. */
    if (status == STATUS_PERMANENT)
        postgres_columns_forget(session);
    return status;
}

static struct db_rows *announced(struct db_session *session,
                                 const struct db_sql *sql,
                                 const struct db_value *params, size_t nparams)
{
    PGresult *result = postgres_ahead_take(session, sql, params, nparams);

    if (result != NULL)
        return postgres_rows_new(result);
    if (session->in_flight && !session->streaming &&
        postgres_ahead_comes(session, sql, params, nparams) &&
        postgres_stream_start_ahead(session))
        return postgres_rows_stream(session);
    return NULL;
}

/* Defers a savepoint command to the start of the next pipeline, which saves a
 * round trip. */
static enum status add_step(struct db_session *session, const char *what,
                            int depth, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (session->nsteps == POSTGRES_STEPS_MAX) {
        status = postgres_pipe_start(session, diag);
        if (status == STATUS_OK)
            status = postgres_pipe_finish(session, NULL, NULL, diag);
    }
    if (session->conn == NULL)
        return diag_set(diag, STATUS_LOST,
                        "the connection to the database is lost");
    session->steps[session->nsteps++] = (struct postgres_step){what, depth};
    return status;
}

static enum status savepoint(struct db_session *session, int depth,
                             struct diag *diag)
{
    return add_step(session, "SAVEPOINT", depth, diag);
}

static enum status release(struct db_session *session, int depth,
                           struct diag *diag)
{
    /* A savepoint that was never sent needs no commands. */
    if (session->nsteps > 0 &&
        strcmp(session->steps[session->nsteps - 1].what, "SAVEPOINT") == 0) {
        session->nsteps--;
        return STATUS_OK;
    }
    return add_step(session, "RELEASE", depth, diag);
}

static enum status rollback_to(struct db_session *session, int depth,
                               struct diag *diag)
{
    enum status status = add_step(session, "ROLLBACK TO", depth, diag);

    return status == STATUS_OK ? release(session, depth, diag) : status;
}

#define NOW_QUERY "SELECT clock_timestamp()"

static enum status now(struct db_session *session, int64_t *now_us,
                       struct diag *diag)
{
    const struct db_sql sql = db_sql_make(TEXT_LITERAL(NOW_QUERY), DB_HOST);
    struct db_rows *rows;
    bool more;
    enum status status = postgres_rows_query(session, &sql, NULL, 0, &rows,
                                             diag);

    if (status != STATUS_OK)
        return status;
    status = postgres_rows_next(rows, &more, diag);
    if (status == STATUS_OK && more)
        *now_us = postgres_rows_get_timestamp(rows, 0);
    postgres_rows_close(rows);
    return status;
}

static const struct db_dialect *dialect_of(const struct db_session *session)
{
    static const struct db_dialect dialect = {
        .name = "postgres",
        .can = DB_CAN_SEQUENCE | DB_CAN_MANY_HOSTS | DB_CAN_NOTIFY |
               DB_CAN_MERGE | DB_SENDS_ALL | DB_CAN_LEAVE | DB_SEES_EARLIER |
               DB_CAN_UNDO_DDL | DB_COUNTS_SAVEPOINTS,
    };

    (void)session;
    return &dialect;
}

const struct db_driver db_postgres_driver = {
    .dialect = dialect_of,
    .accepts = postgres_connect_accepts,
    .scratch = postgres_scratch,
    .scratch_url = postgres_scratch_url,
    .renew = postgres_scratch_renew,
    .dropped = postgres_cache_forget_naming,
    .connect = connect_server,
    .disconnect = disconnect,
    .reconnect = reconnect,
    .socket = socket_of,
    .busy_timeout = postgres_settings_busy_timeout,
    .server_id = server_id,
    .unproven = unproven,
    .check_writable = postgres_connect_writable,
    .listener = &postgres_listener,
    .begin = begin,
    .run = run,
    .leaves = leaves,
    .answer = answer,
    .announced = announced,
    .rollback = roll_back,
    .savepoint = savepoint,
    .rollback_to = rollback_to,
    .release = release,
    .execute = postgres_statement_execute,
    .query = postgres_rows_query,
    .behind = postgres_statement_behind,
    .announce = postgres_ahead_announce,
    .withdraw = postgres_ahead_clear,
    .lookup = postgres_lookup_rows,
    .lookup_behind = postgres_lookup_behind,
    .script = postgres_statement_script,
    .now = now,
    .now_query = NOW_QUERY,
    .round_trips = round_trips,
    .session_id = session_id,
    .builds_online = postgres_settings_last,
    .deadline = set_deadline,
    .watch = set_watch,
    .lock_wait = lock_wait,
    .ddl_blockers = DDL_BLOCKERS,
    .ddl_wait = ddl_wait,
    .traits = &postgres_traits,
    .forget_tables = postgres_columns_forget,
    .alter_table = postgres_shape_alter,
    .create_table = postgres_shape_create,
    .describe_table = postgres_shape_describe,
    .print_name = postgres_shape_name,
    .print_date = postgres_param_date,
    .print_table = postgres_shape_print,
    .column_fits = postgres_shape_fits,
    .next = postgres_rows_next,
    .rows_close = postgres_rows_close,
    .columns = postgres_rows_columns,
    .column_name = postgres_rows_column_name,
    .column_type = postgres_rows_column_type,
    .get_int64 = postgres_rows_get_int64,
    .get_double = postgres_rows_get_double,
    .get_bool = postgres_rows_get_bool,
    .get_text = postgres_rows_get_text,
    .get_timestamp = postgres_rows_get_timestamp,
    .get_uuid = postgres_rows_get_uuid,
};
