/*
 * MySQL session -- the session and the functions that the files of the MySQL
 * driver share. Only this folder includes it.
 *
 *   mysql.c            the driver's table
 *   mysql_connect.c    opens and closes a connection
 *   mysql_settings.c   the settings of a new connection
 *   mysql_limits.c     time limits and lock waits
 *   mysql_transaction.c  transactions and savepoints
 *   mysql_fence.c      refuses writes to a read-only server
 *   mysql_galera.c     what a Galera cluster needs in addition
 *   mysql_fault.c      maps error codes to statuses
 *   mysql_cache.c      prepared statements
 *   mysql_param.c      parameters
 *   mysql_statement.c  single statements and scripts
 *   mysql_owed.c       statements whose answer is read later
 *   mysql_rows.c       results
 *   mysql_value.c      typed reads of a row
 *   mysql_bulk.c       the text of bulk statements
 *   mysql_queue.c      sends the queue
 *   mysql_lookup.c     reads the rows of many keys
 *   mysql_shape.c      creates and describes tables
 *   mysql_scratch.c    databases for tests
 *
 * The other files have their own headers.
 *
 * The session never uses autocommit. Statements are sent many at a time, and
 * some errors end the transaction. The statements that follow such an error
 * then start a new transaction, which is rolled back too. With autocommit, each
 * of them would commit.
 */
#ifndef HOST_DRIVER_DB_MYSQL_MYSQL_SESSION_H
#define HOST_DRIVER_DB_MYSQL_MYSQL_SESSION_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/sizes.h"
#include "driver/db/driver.h"
#include "driver/db/mysql/mysql_client.h"
#include "driver/db/mysql/mysql_scan.h"
#include "driver/db/mysql/mysql_server.h"
#include "driver/db/mysql/mysql_url.h"
#include "driver/db/mysql/mysql_watch.h"

struct mysql_cell;  /* mysql_cell.h: one column's buffer */
struct mysql_saved; /* mysql_rows.c: a buffered row */

struct mysql_statement {
    MYSQL_STMT *handle;
    struct text text; /* a copy, because a script's text is temporary */
    uint64_t hash;
    enum db_origin origin;
    bool cached; /* if false, it is freed on release */
    bool in_use;
    uint64_t used; /* time of last use, counted in statements */
    struct mysql_placeholders placeholders;
    /** Parameter types bound so far; NULL unless the server keeps types. */
    enum db_type *types;
    bool gives_rows;          /* returns a result set, not just a row count */
    struct mysql_cell *cells; /* one per column of the result */
    MYSQL_BIND *binds;
    size_t ncells;
};

struct mysql_rows {
    struct db_rows base;
    struct db_session *session;
    struct mysql_statement *statement; /* NULL: ended with its transaction */
    struct mysql_rows *next;           /* list of open results */
    bool ended;
    bool borrows;              /* the queue gives the statement back */
    struct mysql_saved *saved; /* the remaining rows, if they were buffered */
    struct mysql_saved **last_saved;
    struct arena arena;    /* holds `saved` */
    enum status after;     /* status to return after the saved rows */
    struct diag after_why; /* its message, if it is a failure */
};

struct db_session {
    MYSQL *handle; /* NULL after a failed reconnect */
    const struct mysql_server *server;
    struct mysql_watch *watch; /* NULL until the session is set up */
    int64_t active_at; /* monotonic time of the last watched statement */
    struct mysql_url url;
    bool read_only;
    bool foreign;  /* see struct db_options */
    bool is_probe; /* a short-lived connection of a watch */
    int64_t busy_timeout;
    int64_t ddl_until; /* see db_driver.ddl_wait */
    /* Idle limit in a transaction, in microseconds; 0: default. */
    int64_t silence;
    const struct catalog_name *host_tables; /* scripts may not write them */
    uint64_t server_id;
    bool altered; /* see mysql_scratch_note */
    bool galera;
    const char *unproven;   /* see struct db_driver */
    uint64_t packet_max;    /* the server's max_allowed_packet */
    bool ignores_read_only; /* the account can write to a read-only server */
    bool counts_changed;    /* a pooler has dropped CLIENT_FOUND_ROWS */
    uint64_t recount; /* hash of a bulk statement that missed rows; 0: none */

    bool in_transaction; /* as the core sees it; see also `gone` */
    bool writes;         /* the transaction was begun for writing */
    bool schema;         /* begun by begin_schema: DDL is allowed */
    bool touched;        /* a COMMIT or ROLLBACK is needed */
    bool gone;           /* the server has rolled the transaction back */
    bool broken;         /* unusable: reconnect */
    bool guarded;        /* see mysql_galera_begin */
    size_t unanswered;   /* statements that were sent and not answered */
    size_t owed;         /* see mysql_owed.c */
    bool fence_sent;     /* see mysql_fence_send */

    enum db_wait script_wait;     /* see db_lock_wait */
    enum db_wait server_wait;     /* the wait currently set on the server */
    int64_t deadline;             /* a clock_monotonic time; 0: none */
    const atomic_bool *abandoned; /* see db_long_read_watch */
    /* The server's current statement time limit in microseconds; 0: none. */
    int64_t time_limit;

    struct mysql_statement *cache[SIZE_DEFAULT(MYSQL_STATEMENTS)];
    uint64_t uses;
    struct mysql_rows *open;      /* results that hold a statement */
    struct mysql_rows *streaming; /* the result that is still being received */
    struct arena params;          /* values of the statement being sent */
    struct buffer text;           /* scratch space for building statements */
    int64_t round_trips;
};

/* --- mysql_connect.c ------------------------------------------------------ */

/** Connects, applies the session settings and verifies them. */
enum status mysql_connect_open(struct db_session *session,
                               struct diag *diag) MUST_CHECK;
void mysql_connect_close(struct db_session *session);
/** A connection without the session's settings. The caller closes it. After a
 * failure it is NULL, and *refused says whether a live server has refused the
 * login. */
MYSQL *mysql_connect_plain(const struct mysql_url *url, bool *refused);
/** Outside a transaction, replaces a connection that the server closed because
 * it was idle. A failure leaves the session broken. */
void mysql_connect_revive(struct db_session *session);
/** Calls mysql_connect_revive, and returns LOST if the session is broken. */
enum status mysql_connect_check(struct db_session *session,
                                struct diag *diag) MUST_CHECK;

/* --- mysql_settings.c ----------------------------------------------------- */

/** Applies and verifies the settings, and detects the kind of cluster. */
enum status mysql_settings_apply(struct db_session *session,
                                 struct diag *diag) MUST_CHECK;

/* --- mysql_limits.c ------------------------------------------------------- */

int64_t mysql_limits_lock_seconds(const struct db_session *session);
int64_t mysql_limits_silence_seconds(const struct db_session *session);
enum status mysql_limits_busy_timeout(struct db_session *session,
                                      int64_t timeout,
                                      struct diag *diag) MUST_CHECK;
/** Arms the watch. Every call that waits for the server needs it, because the
 * library has no timeout. If `limited`, the time limit applies. */
void mysql_limits_watch(struct db_session *session, bool limited);
/** Removes the time limit that a script's statement has left on the server. */
enum status mysql_limits_lift(struct db_session *session,
                              struct diag *diag) MUST_CHECK;
/** Appends the statement that changes the server's limits, if any. The caller
 * must send it next. A script's statement gets the time left until the
 * deadline. Without a deadline, no statement has a time limit. */
enum status mysql_limits_append(struct db_session *session,
                                enum db_origin origin, struct buffer *text,
                                struct diag *diag) MUST_CHECK;
/** Whether mysql_limits_append would change the lock wait. */
bool mysql_limits_changes_wait(const struct db_session *session,
                               enum db_origin origin);

/* --- mysql_transaction.c -------------------------------------------------- */

/* See struct db_driver for these functions. */
enum status mysql_transaction_begin(struct db_session *session, bool write,
                                    struct diag *diag) MUST_CHECK;
enum status mysql_transaction_begin_schema(struct db_session *session,
                                           struct diag *diag) MUST_CHECK;
bool mysql_transaction_rollback(struct db_session *session, struct diag *why);
enum status mysql_transaction_savepoint(struct db_session *session, int depth,
                                        struct diag *diag) MUST_CHECK;
enum status mysql_transaction_release(struct db_session *session, int depth,
                                      struct diag *diag) MUST_CHECK;
enum status mysql_transaction_rollback_to(struct db_session *session, int depth,
                                          struct diag *diag) MUST_CHECK;

/** OK, CONFLICT if nothing was committed, or LOST. */
enum status mysql_transaction_commit(struct db_session *session,
                                     struct diag *diag) MUST_CHECK;
/** Ends the implicit transaction of a statement that ran outside an explicit
 * one. `status` is the statement's, and is returned unless COMMIT fails. */
enum status mysql_transaction_end_alone(struct db_session *session,
                                        enum status status, struct diag *diag);
/** Like mysql_transaction_end_alone, after statements that have only read. */
enum status mysql_transaction_end_reading(struct db_session *session,
                                          enum status status,
                                          struct diag *diag);

/* --- mysql_fence.c -------------------------------------------------------- */

/* Newer servers report read_only as a word, such as OFF, instead of a
 * number. */
#define MYSQL_IS_READ_ONLY                                                     \
    "(@@global.read_only NOT IN ('0', 'OFF') OR @@innodb_read_only"            \
    " OR @@global.%s)"

/** Sets `ignores_read_only`. */
enum status mysql_fence_open(struct db_session *session,
                             struct diag *diag) MUST_CHECK;
/** Call before committing a write. If the server is read-only but would accept
 * this account's write, rolls back and returns LOST. */
enum status mysql_fence_check(struct db_session *session,
                              struct diag *diag) MUST_CHECK;
/** Sends the query of mysql_fence_check behind the unanswered statements. Call
 * mysql_fence_check after their answers, even if one has failed. */
enum status mysql_fence_send(struct db_session *session,
                             struct diag *diag) MUST_CHECK;
/** See db_check_writable. */
enum status mysql_fence_writable(struct db_session *session,
                                 struct diag *diag) MUST_CHECK;

/* --- mysql_galera.c ------------------------------------------------------- */

/* These functions do nothing unless session->galera is set. */

/** Makes each transaction wait until its node has applied earlier commits. */
enum status mysql_galera_open(struct db_session *session,
                              struct diag *diag) MUST_CHECK;
/** Begins a write transaction, and identifies it with a savepoint. */
enum status mysql_galera_begin(struct db_session *session,
                               struct diag *diag) MUST_CHECK;
/** After an OK answer: CONFLICT if the transaction has ended. */
enum status mysql_galera_check_answer(struct db_session *session,
                                      struct diag *diag) MUST_CHECK;
/** Before COMMIT: CONFLICT unless it is still the marked transaction. */
enum status mysql_galera_check_commit(struct db_session *session,
                                      struct diag *diag) MUST_CHECK;
/** After a statement: writes the rows that it has locked; see sql/README.md. */
enum status mysql_galera_touch(struct db_session *session,
                               const struct db_sql *sql,
                               const struct db_value *params, size_t nparams,
                               struct diag *diag) MUST_CHECK;
/** Extends the schema lock, which the session holds on its node, to all nodes.
 * CONFLICT after the busy timeout. */
enum status mysql_galera_lock_schema(struct db_session *session,
                                     struct diag *diag) MUST_CHECK;
/** Call it before each DDL statement, which commits the renewal. */
enum status mysql_galera_renew_schema(struct db_session *session,
                                      struct diag *diag) MUST_CHECK;
/** Call it outside a transaction. After a failure, the lock expires. */
void mysql_galera_unlock_schema(struct db_session *session);

/* --- mysql_fault.c -------------------------------------------------------- */

/** Turns a server or client error into a status and a message. After a lock
 * timeout (1205) it rolls back the whole transaction, as the server does after
 * a deadlock (1213). */
enum status mysql_fault(struct db_session *session, unsigned code,
                        const char *message, struct diag *diag);
/** Like mysql_fault, for the last error of the connection or of a statement. */
enum status mysql_fault_handle(struct db_session *session, struct diag *diag);
enum status mysql_fault_statement(struct db_session *session, MYSQL_STMT *stmt,
                                  struct diag *diag);
/** Gives up the session because of its last error, and returns LOST. */
enum status mysql_fault_lost(struct db_session *session, struct diag *diag);
/** Returns PERMANENT, saying that `what` is too large for one packet. */
enum status mysql_fault_size(const struct db_session *session, const char *what,
                             uint64_t size, struct diag *diag);

/* --- mysql_cache.c -------------------------------------------------------- */

/** Whether the statement has this text and can run with these values. */
bool mysql_cache_matches(const struct mysql_statement *statement,
                         const struct db_sql *sql,
                         const struct db_value *params, size_t nparams);
/** Takes a matching prepared statement that is not in use, or returns NULL. */
struct mysql_statement *mysql_cache_find(struct db_session *session,
                                         const struct db_sql *sql,
                                         const struct db_value *params,
                                         size_t nparams);
/** Takes a cached statement or prepares one. Give each back exactly once. */
enum status mysql_cache_take(struct db_session *session,
                             const struct db_sql *sql,
                             const struct db_value *params, size_t nparams,
                             struct mysql_statement **statement,
                             struct diag *diag) MUST_CHECK;
void mysql_cache_give(struct db_session *session,
                      struct mysql_statement *statement);
/** Like mysql_cache_give, but also removes the stale statement from the
 * cache. */
void mysql_cache_drop(struct db_session *session,
                      struct mysql_statement *statement);
void mysql_cache_clear(struct db_session *session);
/** Drops the scripts' statements, and the host's that contain `name`. */
void mysql_cache_drop_naming(struct db_session *session, const char *name);

/* --- mysql_param.c -------------------------------------------------------- */

/** Binds the values of one execution; they live in session->params until the
 * statement was sent. */
enum status mysql_param_bind(struct db_session *session,
                             struct mysql_statement *statement,
                             const struct db_value *params, size_t nparams,
                             struct diag *diag) MUST_CHECK;
/** Returns an upper estimate of a value's size in a packet, in bytes. */
uint64_t mysql_param_size(const struct db_value *value);
/** Copies rows into `arena`. Columns of mixed types get one type, so that few
 * statements are prepared. */
struct db_value *mysql_param_unify(struct arena *arena,
                                   const struct db_value *values, size_t nrows,
                                   size_t ncolumns);
/** Binds `nrows` rows of `ncolumns` values for one bulk execution. `order`
 * gives the column of each `?`. */
enum status mysql_param_bind_rows(struct db_session *session,
                                  struct mysql_statement *statement,
                                  const struct db_value *values, size_t nrows,
                                  size_t ncolumns, const size_t *order,
                                  struct diag *diag) MUST_CHECK;

/* --- mysql_statement.c ---------------------------------------------------- */

/** Runs a statement that has no parameters and no result. */
enum status mysql_statement_run(struct db_session *session, const char *text,
                                struct diag *diag) MUST_CHECK;
/** Runs a query without parameters. The caller frees *result. */
enum status mysql_statement_ask(struct db_session *session, const char *text,
                                MYSQL_RES **result,
                                struct diag *diag) MUST_CHECK;
/** Runs two statements without parameters or results in one round trip. */
enum status mysql_statement_run_two(struct db_session *session,
                                    const char *first, const char *second,
                                    struct diag *diag) MUST_CHECK;
/** Runs one statement with these parameters and discards any result. `affected`
 * and `lead` may be NULL. */
enum status mysql_statement_execute(struct db_session *session,
                                    struct db_lead *lead,
                                    const struct db_sql *sql,
                                    const struct db_value *params,
                                    size_t nparams, int64_t *affected,
                                    struct diag *diag) MUST_CHECK;
/** Whether it is an INSERT, UPDATE, DELETE or REPLACE. */
bool mysql_statement_writes(struct text sql);
/** Rows affected by the last statement. An UPDATE counts unchanged rows too,
 * even behind a pooler that drops CLIENT_FOUND_ROWS. */
int64_t mysql_statement_matched(struct db_session *session);
enum status mysql_statement_script(struct db_session *session,
                                   struct text script, enum db_origin origin,
                                   struct diag *diag) MUST_CHECK;

/* --- mysql_owed.c --------------------------------------------------------- */

/** Sends a statement without a result. If it fails, a later call is LOST. */
enum status mysql_owed_send(struct db_session *session, const char *text,
                            struct diag *diag) MUST_CHECK;
/** Call it before reading any other answer. Returns OK or LOST. */
enum status mysql_owed_read(struct db_session *session,
                            struct diag *diag) MUST_CHECK;
void mysql_owed_close(struct db_session *session);

/* --- mysql_rows.c --------------------------------------------------------- */

/** Like mysql_rows_query, after the queue of `lead`. */
enum status mysql_rows_behind(struct db_session *session, struct db_lead *lead,
                              const struct db_sql *sql,
                              const struct db_value *params, size_t nparams,
                              struct db_rows **rows,
                              struct diag *diag) MUST_CHECK;
enum status mysql_rows_query(struct db_session *session,
                             const struct db_sql *sql,
                             const struct db_value *params, size_t nparams,
                             struct db_rows **rows,
                             struct diag *diag) MUST_CHECK;
/** Gives the reader the rows of a statement whose answer has just begun. */
enum status mysql_rows_deliver(struct db_session *session,
                               struct mysql_statement *statement,
                               const struct db_reader *reader,
                               struct diag *diag) MUST_CHECK;
enum status mysql_rows_next(struct db_rows *rows, bool *more,
                            struct diag *diag) MUST_CHECK;
enum status mysql_rows_stop(struct db_rows *rows, struct diag *diag) MUST_CHECK;
void mysql_rows_close(struct db_rows *rows);
/** Buffers the rest of the streaming result, to free the connection. Call it
 * before sending anything. */
void mysql_rows_buffer(struct db_session *session);
/** Ends every open result; their owners still close them. */
void mysql_rows_end_all(struct db_session *session);
size_t mysql_rows_columns(const struct db_rows *rows);
const char *mysql_rows_column_name(const struct db_rows *rows, size_t column);

/* --- mysql_value.c -------------------------------------------------------- */

enum db_type mysql_value_type(const struct db_rows *rows, size_t column);
int64_t mysql_value_int64(struct db_rows *rows, size_t column);
double mysql_value_double(struct db_rows *rows, size_t column);
bool mysql_value_bool(struct db_rows *rows, size_t column);
struct text mysql_value_text(struct db_rows *rows, size_t column);
int64_t mysql_value_timestamp(struct db_rows *rows, size_t column);
struct uuid mysql_value_uuid(struct db_rows *rows, size_t column);

/* --- mysql_bulk.c --------------------------------------------------------- */

/** Builds a bulk statement in session->text. `order` receives the column of
 * each `?`, and *norder their count. */
enum status mysql_bulk_text(struct db_session *session, enum db_bulk what,
                            const struct db_table *table, size_t *order,
                            size_t *norder, struct diag *diag) MUST_CHECK;
/** Returns how many of these rows fit into the next statement, for servers
 * without array binding. */
size_t mysql_bulk_fit(const struct mysql_server *server,
                      const struct db_queued *item, const struct db_value *rows,
                      size_t nrows);
/** Appends a statement for `nrows` rows (see mysql_bulk_fit), with one `?` per
 * value. mysql_bulk_text must have accepted the table. */
void mysql_bulk_rows_text(const struct db_queued *item,
                          const struct db_value *rows, size_t nrows,
                          struct buffer *out);

/* --- mysql_queue.c -------------------------------------------------------- */

/** Runs queued statements in order. *failed is the index of a failed one. With
 * `commits`, mysql_fence_send follows them. */
enum status mysql_queue_run(struct db_session *session,
                            const struct db_queued *queue, size_t count,
                            bool commits, size_t *failed,
                            struct diag *diag) MUST_CHECK;
/** Executes a statement after the queue of `lead`, which may be NULL, in one
 * round trip. After OK, the caller reads any rows and gives *statement back. */
enum status mysql_queue_start(struct db_session *session, struct db_lead *lead,
                              const struct db_sql *sql,
                              const struct db_value *params, size_t nparams,
                              struct mysql_statement **statement,
                              struct diag *diag) MUST_CHECK;

/* --- mysql_lookup.c ------------------------------------------------------- */

enum status mysql_lookup(struct db_session *session, struct db_lead *lead,
                         const struct db_table *table, const struct text *keys,
                         size_t nkeys, db_lookup_fn fn, void *arg,
                         struct diag *diag) MUST_CHECK;

/* --- mysql_shape.c -------------------------------------------------------- */

enum status mysql_shape_create(struct db_session *session,
                               const struct db_shape *shape,
                               struct diag *diag) MUST_CHECK;
enum status mysql_shape_alter(struct db_session *session,
                              const struct db_alteration *alteration,
                              struct diag *diag) MUST_CHECK;
enum status mysql_shape_describe(struct db_session *session, const char *name,
                                 struct arena *arena, struct db_shape *shape,
                                 bool *exists, struct diag *diag) MUST_CHECK;
void mysql_shape_name(const char *name, struct buffer *out);
void mysql_shape_print(const struct db_session *session,
                       const struct db_shape *shape, struct buffer *out);
const char *mysql_shape_fits(const struct db_session *session,
                             const struct db_shape_column *wanted,
                             const struct db_shape_column *actual);

/* --- mysql_scratch.c ------------------------------------------------------ */

/** Creates a test database and appends its URL. If `out` is NULL, it drops the
 * URL's database instead. */
enum status mysql_scratch(const char *url, struct buffer *out,
                          struct diag *diag) MUST_CHECK;
/** Records whether a statement, or with `creates` a part of a script, may leave
 * state in the session. */
void mysql_scratch_note(struct db_session *session, struct text sql,
                        enum db_origin origin, bool creates);
/** See db_driver.renew and db_driver.scratch_url. */
enum status mysql_scratch_renew(struct db_session *session,
                                struct diag *diag) MUST_CHECK;
void mysql_scratch_url(const char *url, const char *database, const char *run,
                       struct buffer *out);

#endif
