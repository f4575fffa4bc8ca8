/*
 * PostgreSQL -- the functions that the files of the PostgreSQL driver share.
 * Only this folder includes it.
 *
 *   postgres.c            transactions, the driver's table
 *   postgres_connect.c    opens a connection and checks its server
 *   postgres_settings.c   settings, for the session or each transaction
 *   postgres_wait.c       waits for the server, with liveness checks
 *   postgres_probe.c      asks a silent server on a second connection
 *   postgres_error.c      maps SQLSTATEs to statuses
 *   postgres_pipe.c       sends a pipeline and reads its answers
 *   postgres_cache.c      cached and prepared statements
 *   postgres_param.c      parameters and arrays in wire format
 *   postgres_statement.c  single statements and scripts
 *   postgres_guard.c      restrictions on a script's SQL
 *   postgres_rows.c       results and their values
 *   postgres_ahead.c      announced queries, sent with a commit
 *   postgres_stream.c     results that are read row by row
 *   postgres_bulk.c       the queue, bulk statements
 *   postgres_lookup.c     reads the rows of many keys
 *   postgres_columns.c    column types, for bulk statements
 *   postgres_shape.c      creates and describes tables
 *   postgres_scratch.c    schemas for tests
 *   postgres_listener.c   a connection that waits for notifications
 *
 * The connection is always in pipeline mode. BEGIN and statement preparation
 * are sent with the first statement that needs them. A transaction therefore
 * costs a round trip only when the caller waits for an answer.
 */
#ifndef HOST_DRIVER_DB_POSTGRES_POSTGRES_H
#define HOST_DRIVER_DB_POSTGRES_POSTGRES_H

#include "driver/db/postgres/postgres_session.h"

/* --- postgres_connect.c -------------------------------------------------- */

bool postgres_connect_accepts(const char *url);
/** CONFIG if the URL is invalid. */
enum status postgres_connect_check(const char *url,
                                   struct diag *diag) MUST_CHECK;
/** Replaces the hosts of a URL. Each field is a list, as in libpq. */
struct postgres_hosts {
    const char *host, *hostaddr, *port;
    bool any; /* accept a server that is read-only */
};
/** Starts a separate connection with PQconnectStart, using the same libpq
 * options as a session. `hosts` may be NULL. The caller must call PQfinish. */
PGconn *postgres_connect_start(const char *url,
                               const struct postgres_hosts *hosts);
/** Whether the server answers, even if only to refuse the login. */
bool postgres_connect_ping(const char *url, const struct postgres_hosts *hosts);
/** The value of an option, or "". */
const char *postgres_connect_option(const PQconninfoOption *options,
                                    const char *key);
enum status postgres_connect_writable(struct db_session *session,
                                      struct diag *diag) MUST_CHECK;
enum status postgres_connect_open(struct db_session *session,
                                  struct diag *diag) MUST_CHECK;
void postgres_connect_close(struct db_session *session);

/** Whether the next transaction may have another backend. With `prepare`, the
 * user states that a pooler keeps the session. */
static inline bool postgres_changes_backend(const struct db_session *session)
{
    return session->pooled && !session->prepare;
}

/* --- postgres_settings.c ------------------------------------------------- */

/** Selects the settings for a new connection's server version. */
void postgres_settings_reset(struct db_session *session);
/** Applies the settings to a session that keeps them, and only tries them in
 * any other. Call it once `pooled` is known. */
enum status postgres_settings_apply(struct db_session *session,
                                    struct diag *diag) MUST_CHECK;
/** Tries each optional setting, and omits the refused ones from now on. Returns
 * whether there was one. */
bool postgres_settings_drop_refused(struct db_session *session);
/** Whether the settings also hold outside a transaction. */
bool postgres_settings_last(const struct db_session *session);
/** Adds the settings that the session lacks to the pipeline. */
enum status postgres_settings_send(struct db_session *session,
                                   struct diag *diag) MUST_CHECK;
enum status postgres_settings_busy_timeout(struct db_session *session,
                                           int64_t timeout,
                                           struct diag *diag) MUST_CHECK;

/* --- postgres_probe.c ---------------------------------------------------- */

/* An SQL expression that distinguishes the servers behind one address. */
#define PG_SERVER_IDENTITY                                                     \
    "extract(epoch FROM pg_catalog.pg_postmaster_start_time())::text"

enum postgres_finding {
    PG_FOUND_WORKING,
    PG_FOUND_REPLICATING, /* a commit waits for a synchronous replica */
    PG_FOUND_IDLE,        /* the backend has no request, or has exited */
    PG_FOUND_NO_SLOT,     /* the server or pool answers, but runs no query */
    PG_FOUND_GONE,        /* no answer in time, or one from another server */
};

enum postgres_finding postgres_probe(const struct db_session *session,
                                     int64_t timeout_us);
/** Calls poll(2) on one descriptor until the monotonic time `until`, and
 * restarts it after signals. */
int postgres_probe_poll(int fd, short events, int64_t until);
/** The same for the answer that a busy connection awaits. After a positive
 * result, call PQconsumeInput. */
int postgres_probe_await(PGconn *conn, int64_t until);

/* --- postgres_wait.c ----------------------------------------------------- */

/**
 * Waits for input or, with `write`, also for a writable socket. LOST if the
 * server neither answers nor works on the request. A statement that runs past
 * the deadline is cancelled.
 */
enum status postgres_wait(struct db_session *session, bool write,
                          struct diag *diag) MUST_CHECK;

/** Asks the server to stop its statement; the answer comes as an error. */
void postgres_wait_cancel(struct db_session *session);

/* --- postgres_error.c ---------------------------------------------------- */

/** Turns a failed result into a status and a message. */
enum status postgres_error(struct db_session *session, const PGresult *result,
                           struct diag *diag);
/** Returns LOST with libpq's message about the connection. */
enum status postgres_error_lost(struct db_session *session, struct diag *diag);
/** UNAVAILABLE: the connection could not be made. */
enum status postgres_error_connect(struct db_session *session,
                                   struct diag *diag);
/** Returns `status`, with `what` followed by libpq's message about `conn`. */
enum status postgres_error_conn(const PGconn *conn, enum status status,
                                const char *what, struct diag *diag);
bool postgres_error_is(const PGresult *result, const char *sqlstate);

/* --- postgres_pipe.c ----------------------------------------------------- */

/** Starts a pipeline, and sends BEGIN if the transaction has not sent it
 * yet. */
enum status postgres_pipe_start(struct db_session *session,
                                struct diag *diag) MUST_CHECK;
/** Starts a pipeline without the settings that a pooler requires, which would
 * put the next statement in a transaction. */
enum status postgres_pipe_open(struct db_session *session,
                               struct diag *diag) MUST_CHECK;
/** Like postgres_pipe_start, but first sends the announced queries as a
 * separate part, which is answered before the rest. */
enum status postgres_pipe_start_ahead(struct db_session *session,
                                      struct diag *diag) MUST_CHECK;
/** Adds an internal statement without parameters. */
enum status postgres_pipe_text(struct db_session *session,
                               enum postgres_sent sent, const char *text,
                               struct diag *diag) MUST_CHECK;
/** Records a command that was just passed to libpq. `sent_ok` is libpq's return
 * value. */
enum status postgres_pipe_note(struct db_session *session,
                               enum postgres_sent sent, int place, size_t item,
                               int sent_ok, struct diag *diag) MUST_CHECK;
/**
 * Ends the pipeline and reads every answer. If a queued item failed, *failed is
 * set to its index. *last (optional) receives the last statement's result,
 * which the caller must clear, or NULL on failure.
 */
enum status postgres_pipe_finish(struct db_session *session, PGresult **last,
                                 size_t *failed, struct diag *diag) MUST_CHECK;

/**
 * Ends the pipeline and reads the answers of its first part, if it has one. The
 * commit is then pending, and postgres_pipe_answer reads the rest as
 * postgres_pipe_finish would.
 */
enum status postgres_pipe_leave(struct db_session *session,
                                struct diag *diag) MUST_CHECK;
/** Sends a pipeline that has only a ROLLBACK. The next pipeline reads the
 * answer. */
enum status postgres_pipe_leave_rollback(struct db_session *session,
                                         struct diag *diag) MUST_CHECK;
enum status postgres_pipe_answer(struct db_session *session, size_t *failed,
                                 struct diag *diag) MUST_CHECK;

/* --- postgres_stream.c --------------------------------------------------- */

/* Helpers in postgres_pipe.c that streams use. */
enum status postgres_pipe_result(struct db_session *session, PGresult **result,
                                 struct diag *diag) MUST_CHECK;
enum status postgres_pipe_judge(struct db_session *session,
                                const struct postgres_command *command,
                                const PGresult *result, struct diag *diag);
enum status postgres_pipe_end(struct db_session *session,
                              struct diag *diag) MUST_CHECK;
/** Reads the answers before command `end`. Sets *failed if one is a failure. */
enum status postgres_pipe_read_to(struct db_session *session, size_t end,
                                  bool *failed, size_t *item,
                                  struct diag *diag) MUST_CHECK;
enum status postgres_pipe_step(struct db_session *session,
                               struct postgres_step step,
                               struct diag *diag) MUST_CHECK;
enum status postgres_pipe_read_sync(struct db_session *session,
                                    struct diag *diag) MUST_CHECK;

/** Ends the pipeline; the rows of its last statement are then read one by
 * one. */
enum status postgres_stream_start(struct db_session *session,
                                  size_t *failed_item,
                                  struct diag *diag) MUST_CHECK;
/** Starts streaming the first part of a pending commit's pipeline. Returns
 * false if that is not possible. */
bool postgres_stream_start_ahead(struct db_session *session);
/** Reads the next row, which the caller must clear. NULL at the end. */
enum status postgres_stream_next(struct db_session *session, PGresult **row,
                                 struct diag *diag) MUST_CHECK;
/** Reads and discards the remaining rows. */
void postgres_stream_drain(struct db_session *session);

/* --- postgres_cache.c ---------------------------------------------------- */

/** Adds one statement to the pipeline, prepared if the session allows it.
 * `binary` selects the result format. */
enum status postgres_cache_send(struct db_session *session,
                                const struct db_sql *sql,
                                const struct postgres_params *params,
                                bool binary, size_t item,
                                struct diag *diag) MUST_CHECK;
/** Records the server's answer to a command for this cache slot. */
void postgres_cache_answered(struct db_session *session, int place,
                             enum postgres_sent sent, bool good);
/** These mark all statements, or one, as needing to be prepared again. */
void postgres_cache_forget_server(struct db_session *session);
void postgres_cache_forget(struct db_session *session, int place);
/** These mark the statements that contain `name`, or that may depend on the
 * objects of an earlier script. */
void postgres_cache_forget_naming(struct db_session *session, const char *name);
void postgres_cache_forget_scripted(struct db_session *session);
void postgres_cache_clear(struct db_session *session);

/* --- postgres_param.c ---------------------------------------------------- */

/** Encodes values in wire format. PERMANENT names a parameter that cannot be
 * sent. */
enum status postgres_param_encode(struct postgres_params *params,
                                  const struct db_value *values, size_t count,
                                  enum db_origin origin,
                                  struct diag *diag) MUST_CHECK;
/**
 * Turns the rows of a bulk statement into one array for each column, with
 * elements of the types that postgres_param_element gives.
 */
enum status postgres_param_columns(struct postgres_params *params,
                                   const struct db_table *table,
                                   const struct db_value *values, size_t nrows,
                                   const unsigned *elements,
                                   const struct postgres_column **targets,
                                   struct diag *diag) MUST_CHECK;
/** Returns the element type for sending a column's values to a column of type
 * `target`. It is the values' own type, or text if the values differ in type or
 * a cast would round them. */
unsigned postgres_param_element(const struct db_table *table,
                                const struct db_value *values, size_t nrows,
                                size_t column, unsigned target);
/** Appends a date or time. The server knows the year 0000 as 0001 BC. */
void postgres_param_date(struct text date, struct buffer *out);
/** An element type's name in SQL. */
const char *postgres_param_name(unsigned element);
void postgres_param_free(struct postgres_params *params);

/* --- postgres_guard.c ---------------------------------------------------- */

/** PERMANENT, naming the offending word, if a script may not run the statement.
 * Scripts may only read host tables (the values of `hosts`, which may be
 * NULL). */
enum status postgres_guard_check(struct text sql, enum db_origin origin,
                                 const struct catalog_name *hosts,
                                 struct diag *diag) MUST_CHECK;
/** Like postgres_guard_check, for a statement in a DDL script. */
enum status postgres_guard_check_script(struct text sql,
                                        const struct catalog_name *hosts,
                                        struct diag *diag) MUST_CHECK;
/** Like postgres_guard_check, for a bulk statement on a table. */
enum status postgres_guard_check_table(const char *table, enum db_origin origin,
                                       const struct catalog_name *hosts,
                                       struct diag *diag) MUST_CHECK;
/** Returns the end of the statement that starts at `at`, before its
 * semicolon. */
const char *postgres_guard_end(const char *at, const char *end);
/** Skips white space, comments and semicolons. */
const char *postgres_guard_skip(const char *at, const char *end);
/** Names as the statement spells them. `schema` may be empty. */
struct postgres_index {
    struct text name, schema, table;
};
/** Whether the statement is CREATE INDEX IF NOT EXISTS. */
bool postgres_guard_index(const char *at, const char *end,
                          struct postgres_index *index);
#define PG_BRIEF_WAIT "SET LOCAL lock_timeout = 250"
/** Whether a script's statement takes a lock that stops readers. */
bool postgres_guard_blocks(struct text sql);
/** Assigns the type text to untyped parameters that are followed by IS. */
void postgres_guard_untyped(struct text sql, unsigned *types, size_t count);
/** Appends the text with ?n as $n. */
void postgres_guard_number(struct text sql, struct buffer *out);

/* --- postgres_statement.c ------------------------------------------------ */

/** Adds one statement to the pipeline. With `expect`, the statement fails on
 * the server if it affects a different number of rows. */
enum status postgres_statement_send(struct db_session *session,
                                    const struct db_sql *sql,
                                    const struct db_value *params,
                                    size_t nparams, int64_t expect, size_t item,
                                    struct diag *diag) MUST_CHECK;
enum status postgres_statement_execute(struct db_session *session,
                                       const struct db_sql *sql,
                                       const struct db_value *params,
                                       size_t nparams, int64_t *affected,
                                       struct diag *diag) MUST_CHECK;
/** Runs an internal statement. The caller must clear *result. */
enum status postgres_statement_ask(struct db_session *session, const char *text,
                                   const struct db_value *params,
                                   size_t nparams, PGresult **result,
                                   struct diag *diag) MUST_CHECK;
enum status postgres_statement_script(struct db_session *session,
                                      struct text script, enum db_origin origin,
                                      struct diag *diag) MUST_CHECK;
/* A statement with a wrong row count fails by casting a text to a number. The
 * text is PG_COUNT_PREFIX, the message and PG_COUNT_END. */
#define PG_COUNT_PREFIX "moontide rows: "
#define PG_COUNT_END    "|"

/* --- postgres_rows.c ----------------------------------------------------- */

/** Takes ownership of the result. */
struct db_rows *postgres_rows_new(PGresult *result);
/** Returns a result that reads the session's stream row by row. */
struct db_rows *postgres_rows_stream(struct db_session *session);
/** Implements the driver's `behind`. */
enum status postgres_statement_behind(
    struct db_session *session, struct db_lead *lead, const struct db_sql *sql,
    const struct db_value *params, size_t nparams, struct db_rows **rows,
    int64_t *affected, struct diag *diag) MUST_CHECK;
enum status postgres_rows_query(struct db_session *session,
                                const struct db_sql *sql,
                                const struct db_value *params, size_t nparams,
                                struct db_rows **rows,
                                struct diag *diag) MUST_CHECK;
enum status postgres_rows_next(struct db_rows *rows, bool *more,
                               struct diag *diag) MUST_CHECK;
void postgres_rows_close(struct db_rows *rows);
size_t postgres_rows_columns(const struct db_rows *rows);
const char *postgres_rows_column_name(const struct db_rows *rows,
                                      size_t column);
enum db_type postgres_rows_column_type(const struct db_rows *rows,
                                       size_t column);
int64_t postgres_rows_get_int64(struct db_rows *rows, size_t column);
double postgres_rows_get_double(struct db_rows *rows, size_t column);
bool postgres_rows_get_bool(struct db_rows *rows, size_t column);
struct text postgres_rows_get_text(struct db_rows *rows, size_t column);
int64_t postgres_rows_get_timestamp(struct db_rows *rows, size_t column);
struct uuid postgres_rows_get_uuid(struct db_rows *rows, size_t column);

/* --- postgres_ahead.c ---------------------------------------------------- */

void postgres_ahead_announce(struct db_session *session,
                             const struct db_sql *sql,
                             const struct db_value *params, size_t nparams);
/** Sends the announced queries. */
enum status postgres_ahead_send(struct db_session *session,
                                struct diag *diag) MUST_CHECK;
/** Takes ownership of a slot's result, which is NULL if the query failed. */
void postgres_ahead_answered(struct db_session *session, size_t place,
                             PGresult *result);
/** Takes the result of this query if it has arrived, or returns NULL. */
PGresult *postgres_ahead_take(struct db_session *session,
                              const struct db_sql *sql,
                              const struct db_value *params, size_t nparams);
/** Whether this query's rows are next on the connection. If so, it clears the
 * announcement. */
bool postgres_ahead_comes(struct db_session *session, const struct db_sql *sql,
                          const struct db_value *params, size_t nparams);
/** Records that the next rows on the connection no longer belong to an
 * announced query. */
void postgres_ahead_none_comes(struct db_session *session);
/** Leaves a slot's rows on the connection until they are requested. */
void postgres_ahead_leave(struct db_session *session, size_t place);
/** Cancels the announcements that have not been sent. */
void postgres_ahead_withdraw(struct db_session *session);
void postgres_ahead_clear(struct db_session *session);

/* --- postgres_bulk.c ----------------------------------------------------- */

/** Starts a pipeline with the queue, so that more can be added. After a
 * failure, no pipeline is open. */
enum status postgres_bulk_lead(struct db_session *session,
                               const struct db_queued *queue, size_t count,
                               size_t *failed, struct diag *diag) MUST_CHECK;
/** Ends a pipeline after a failure to send. It reads the earlier answers, and a
 * failure among them takes precedence. */
enum status postgres_bulk_drain(struct db_session *session, enum status unsent,
                                size_t *failed, struct diag *diag) MUST_CHECK;
/** Implements the driver's `run`, including DB_END_LEAVE. */
enum status postgres_bulk_run(struct db_session *session,
                              const struct db_queued *queue, size_t count,
                              enum db_ending end, size_t *failed,
                              struct diag *diag) MUST_CHECK;
/** Appends a quoted identifier, folded to lower case as the server folds an
 * unquoted one. PERMANENT for an invalid name. */
enum status postgres_bulk_name(struct buffer *out, const char *name,
                               struct diag *diag) MUST_CHECK;

/** Like postgres_bulk_name, for a name that was already checked. */
void postgres_bulk_append(struct buffer *out, const char *name);
/** For few `rows`, appends a WHERE clause on u.n that lets the server reuse its
 * plan. */
void postgres_bulk_expect(struct buffer *out, size_t rows);
/** Fills `wants` with the database's definition of each column of `table`.
 * PERMANENT names a missing column. The definitions stay valid as long as the
 * result of postgres_columns_of. */
enum status postgres_bulk_columns(struct db_session *session,
                                  const struct db_table *table,
                                  const struct postgres_column **wants,
                                  struct diag *diag) MUST_CHECK;
/** Whether an `element` value needs a cast to be stored in a `target`
 * column. */
bool postgres_bulk_needs_cast(unsigned element, unsigned target);

/* --- postgres_lookup.c --------------------------------------------------- */

/** These implement the driver's lookup functions. */
enum status postgres_lookup_rows(struct db_session *session,
                                 const struct db_table *table,
                                 const struct text *keys, size_t nkeys,
                                 db_lookup_fn fn, void *arg,
                                 struct diag *diag) MUST_CHECK;
enum status postgres_lookup_behind(struct db_session *session,
                                   const struct db_queued *queue, size_t count,
                                   size_t *failed, const struct db_table *table,
                                   const struct text *keys, size_t nkeys,
                                   db_lookup_fn fn, void *arg,
                                   struct diag *diag) MUST_CHECK;

/* --- postgres_columns.c -------------------------------------------------- */

/** Returns the columns of the table that an unqualified name resolves to. They
 * are cached until the session ends or a script runs. PERMANENT if there is no
 * such table. */
enum status postgres_columns_of(struct db_session *session, const char *table,
                                const struct postgres_column **columns,
                                size_t *count, struct diag *diag) MUST_CHECK;
void postgres_columns_forget(struct db_session *session);

/* --- postgres_shape.c ---------------------------------------------------- */

enum status postgres_shape_create(struct db_session *session,
                                  const struct db_shape *shape,
                                  struct diag *diag) MUST_CHECK;
enum status postgres_shape_alter(struct db_session *session,
                                 const struct db_alteration *alteration,
                                 struct diag *diag) MUST_CHECK;
enum status postgres_shape_describe(struct db_session *session,
                                    const char *name, struct arena *arena,
                                    struct db_shape *shape, bool *exists,
                                    struct diag *diag) MUST_CHECK;
void postgres_shape_name(const char *name, struct buffer *out);
void postgres_shape_print(const struct db_session *session,
                          const struct db_shape *shape, struct buffer *out);
const char *postgres_shape_fits(const struct db_session *session,
                                const struct db_shape_column *wanted,
                                const struct db_shape_column *actual);

/* --- postgres_scratch.c -------------------------------------------------- */

/** Creates a schema for a test. If `out` is NULL, drops the schema named in
 * `url` instead. */
enum status postgres_scratch(const char *url, struct buffer *out,
                             struct diag *diag) MUST_CHECK;
/** See db_driver.scratch_url and db_driver.renew. */
void postgres_scratch_url(const char *url, const char *path, const char *run,
                          struct buffer *out);
enum status postgres_scratch_renew(struct db_session *session,
                                   struct diag *diag) MUST_CHECK;
/** Whether the session's search path has the placeholders of a scratch run. */
bool postgres_scratch_hides(const struct db_session *session);
/** The scratch schema of such a session. */
struct text postgres_scratch_schema(const struct db_session *session);

#endif
