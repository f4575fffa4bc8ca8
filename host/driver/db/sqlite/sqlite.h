/*
 * SQLite -- the session and the functions that the files of the SQLite driver
 * share. Only this folder includes it.
 *
 * sqlite.c            session, transactions, the driver's table
 * sqlite_file.c       opening the file and its settings
 * sqlite_identity.c   files that are moved, deleted or replaced
 * sqlite_error.c      maps error codes to statuses
 * sqlite_cache.c      prepared statements, restrictions on scripts
 * sqlite_statement.c  parameters, execute, scripts of statements
 * sqlite_rows.c       results and their values
 * sqlite_bulk.c       queue, bulk statements, lookup
 * sqlite_head.c       reads only the start of a long value
 * sqlite_shape.c      creates and describes tables
 * sqlite_listener.c   detects writes to the file
 */
#ifndef HOST_DRIVER_DB_SQLITE_SQLITE_H
#define HOST_DRIVER_DB_SQLITE_SQLITE_H

#include "base/buffer.h"
#include "driver/db/driver.h"
#include "driver/db/sqlite/sqlite_identity.h"

#include <sqlite3.h>
#include <sys/types.h>

#define SQLITE_CACHE_BUCKETS 512 /* a power of two */

struct sqlite_statement {
    sqlite3_stmt *handle;
    struct text text; /* a copy, because a script's text is temporary */
    uint64_t hash;
    enum db_origin origin;
    bool cached; /* if false, it is freed on release */
    bool in_use;
    struct sqlite_statement *next;  /* same bucket */
    struct sqlite_statement *newer; /* order of last use */
    struct sqlite_statement *older;
};

struct sqlite_cache {
    struct sqlite_statement *buckets[SQLITE_CACHE_BUCKETS];
    struct sqlite_statement *newest;
    struct sqlite_statement *oldest;
    size_t count;
};

struct sqlite_rows {
    struct db_rows base;
    struct db_session *session;
    struct sqlite_statement *statement; /* NULL: ended with its transaction */
    struct sqlite_rows *next;           /* list of open results */
    bool ended;                         /* all rows have been read */
};

struct db_session {
    sqlite3 *handle;
    char *path; /* full path, or ":memory:" */
    bool memory;
    bool read_only;
    int64_t busy_timeout;
    int64_t busy_until; /* monotonic time at which the lock wait ends */

    bool in_transaction;   /* the core's view; SQLite may have ended it */
    bool writes;           /* begun with db_begin */
    enum db_origin origin; /* origin of the current statement */
    bool creates;          /* a DDL script is running and may create tables */
    const struct catalog_name *host_tables; /* scripts may not write them */
    const char *denied; /* what the authorizer refused, or NULL */

    int64_t deadline;             /* a clock_monotonic time; 0: none */
    const atomic_bool *abandoned; /* see db_long_read_watch */

    struct sqlite_identity identity;

    struct sqlite_cache cache;
    struct sqlite_rows *open; /* results that hold a statement */
    struct buffer text;       /* scratch space for building statements */
    struct buffer arrays;     /* JSON of array parameters */
    int64_t round_trips;
    struct meter *meter; /* may be NULL */
};

/* --- sqlite.c ------------------------------------------------------------ */

/** The path in a URL; NULL: the database is in memory. */
const char *sqlite_file_of(const char *url);

/* --- sqlite_file.c ------------------------------------------------------- */

enum status sqlite_file_open(struct db_session *session, bool create,
                             struct diag *diag) MUST_CHECK;
/** Applies the host's settings, which also reveals a bad file. CONFLICT if the
 * file is locked. */
enum status sqlite_file_configure(struct db_session *session,
                                  struct diag *diag) MUST_CHECK;
/** UNAVAILABLE if the database file or its write-ahead log was moved, deleted
 * or replaced. */
enum status sqlite_file_check(const struct db_session *session,
                              struct diag *diag) MUST_CHECK;

/** Appends a warning if the write-ahead log is far beyond its size limit. */
void sqlite_file_wal_growth(struct db_session *session, struct buffer *out);
int64_t sqlite_file_wal_percent(struct db_session *session, bool trim);

/* --- sqlite_backup.c ----------------------------------------------------- */

enum status sqlite_backup(struct db_session *session, const char *suffix,
                          struct buffer *path, struct diag *diag) MUST_CHECK;

/* --- sqlite_error.c ------------------------------------------------------ */

/** Turns the last call's failure into a status and a message. */
enum status sqlite_error(struct db_session *session, int code,
                         struct diag *diag);
/** Like sqlite_error, for a connection that could not be opened. */
enum status sqlite_error_open(const char *path, int code, int system_error,
                              struct diag *diag);

/* --- sqlite_cache.c ------------------------------------------------------ */

/** Takes a cached statement or prepares one. Give each back exactly once. */
enum status sqlite_cache_take(struct db_session *session,
                              const struct db_sql *sql,
                              struct sqlite_statement **statement,
                              struct diag *diag) MUST_CHECK;
/** Resets the statement, releasing its snapshot and borrowed parameters. */
void sqlite_cache_give(struct db_session *session,
                       struct sqlite_statement *statement);
/** Finalizes all statements. A statement in use is finalized when it is given
 * back. */
void sqlite_cache_clear(struct db_session *session);
/** For sqlite3_set_authorizer; `arg` is the session. */
int sqlite_cache_authorize(void *arg, int action, const char *first,
                           const char *second, const char *database,
                           const char *trigger);
/** Returns PERMANENT, naming the action that the authorizer refused. */
enum status sqlite_cache_denied(struct db_session *session, struct diag *diag);

/* --- sqlite_statement.c -------------------------------------------------- */

/** Binds parameter `index`, counted from 1. Set `copy` if the statement
 * outlives the value. */
enum status sqlite_statement_bind(struct db_session *session,
                                  struct sqlite_statement *statement, int index,
                                  const struct db_value *value, bool copy,
                                  struct diag *diag) MUST_CHECK;
/** Checks the number of parameters and binds them. */
enum status sqlite_statement_bind_all(struct db_session *session,
                                      struct sqlite_statement *statement,
                                      const struct db_value *params,
                                      size_t nparams, bool copy,
                                      struct diag *diag) MUST_CHECK;
enum status sqlite_statement_execute(struct db_session *session,
                                     const struct db_sql *sql,
                                     const struct db_value *params,
                                     size_t nparams, int64_t *affected,
                                     struct diag *diag) MUST_CHECK;
/** Runs a host statement without parameters. */
enum status sqlite_statement_run(struct db_session *session, const char *text,
                                 struct diag *diag) MUST_CHECK;
enum status sqlite_statement_script(struct db_session *session,
                                    struct text script, enum db_origin origin,
                                    struct diag *diag) MUST_CHECK;

/* --- sqlite_rows.c ------------------------------------------------------- */

enum status sqlite_rows_query(struct db_session *session,
                              const struct db_sql *sql,
                              const struct db_value *params, size_t nparams,
                              struct db_rows **rows,
                              struct diag *diag) MUST_CHECK;
enum status sqlite_rows_next(struct db_rows *rows, bool *more,
                             struct diag *diag) MUST_CHECK;
void sqlite_rows_close(struct db_rows *rows);
/** Ends every open result; their owners still close them. */
void sqlite_rows_end_all(struct db_session *session);
size_t sqlite_rows_columns(const struct db_rows *rows);
const char *sqlite_rows_column_name(const struct db_rows *rows, size_t column);
enum db_type sqlite_rows_column_type(const struct db_rows *rows, size_t column);
int64_t sqlite_rows_get_int64(struct db_rows *rows, size_t column);
double sqlite_rows_get_double(struct db_rows *rows, size_t column);
bool sqlite_rows_get_bool(struct db_rows *rows, size_t column);
struct text sqlite_rows_get_text(struct db_rows *rows, size_t column);
int64_t sqlite_rows_get_timestamp(struct db_rows *rows, size_t column);
struct uuid sqlite_rows_get_uuid(struct db_rows *rows, size_t column);

/* --- sqlite_bulk.c ------------------------------------------------------- */

/** Runs queued statements in order. *failed is the index of a failed one. */
enum status sqlite_bulk_run(struct db_session *session,
                            const struct db_queued *queue, size_t count,
                            size_t *failed, struct diag *diag) MUST_CHECK;
enum status sqlite_bulk_lookup(struct db_session *session,
                               const struct db_table *table,
                               const struct text *keys, size_t nkeys,
                               db_lookup_fn fn, void *arg,
                               struct diag *diag) MUST_CHECK;

/* --- sqlite_shape.c ------------------------------------------------------ */

enum status sqlite_shape_create(struct db_session *session,
                                const struct db_shape *shape,
                                struct diag *diag) MUST_CHECK;
enum status sqlite_shape_alter(struct db_session *session,
                               const struct db_alteration *alteration,
                               struct diag *diag) MUST_CHECK;
enum status sqlite_shape_describe(struct db_session *session, const char *name,
                                  struct arena *arena, struct db_shape *shape,
                                  bool *exists, struct diag *diag) MUST_CHECK;
void sqlite_shape_name(const char *name, struct buffer *out);
void sqlite_shape_print(const struct db_session *session,
                        const struct db_shape *shape, struct buffer *out);
const char *sqlite_shape_fits(const struct db_session *session,
                              const struct db_shape_column *wanted,
                              const struct db_shape_column *actual);

/* --- sqlite_head.c ----------------------------------------------------------
 */

#define SQLITE_HEAD "moontide_head"

/** Registers an SQL function that reads only the start of a value, whereas
 * substr() reads all of it. Returns SQLite's result code. */
int sqlite_head_register(sqlite3 *handle) MUST_CHECK;

#endif
