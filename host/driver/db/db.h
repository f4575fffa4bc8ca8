/*
 * Database -- one connection to a database of any dialect.
 *
 * The host reaches databases only through this interface. The core (db/db*.c)
 * owns the transaction state: the savepoint depth, the queue of unsent
 * statements and the sticky failure. A driver (driver/db/driver.h) does the
 * rest. Code above this folder knows no dialect names or native error codes.
 *
 * Most writes are queued, and travel with the next query or with COMMIT. On a
 * server with a pipeline, a whole batch then costs one round trip. A queued
 * statement's error is therefore reported by a later call. The statement's
 * `tag` is a number by which its caller can recognize it then.
 *
 * Failures are sticky on every dialect. After a statement fails, every call in
 * the transaction returns the same failure until db_rollback, or until
 * db_rollback_to returns to an earlier savepoint.
 *
 * Every call below may return:
 *
 *   CONFLICT     run the transaction again
 *   LOST         the connection is gone: call db_reopen; the outcome of an
 *                unanswered COMMIT is unknown
 *   UNIQUE       diag.constraint names the constraint
 *   UNAVAILABLE  the database cannot work now (full disk, read-only or
 *                damaged file); the statement is not at fault
 *   FAILED       the statement ran past db_deadline
 *   PERMANENT    any other error, with the server's message; see diag.blame
 */
#ifndef HOST_DRIVER_DB_DB_H
#define HOST_DRIVER_DB_DB_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/status.h"
#include "driver/db/db_sql.h"

struct catalog;      /* driver/db/catalog.h */
struct catalog_name; /* driver/db/catalog.h */
struct db;           /* driver/db/db.c */
struct db_rows;      /* an open result */

/** Finds new credentials. `fn` appends the URL to use in place of `url`. */
struct db_renewal {
    void (*fn)(const void *arg, const char *url,
               struct buffer *out); /* or NULL */
    const void *arg;
};

struct db_options {
    const char *url;      /* sqlite:PATH, postgresql://..., mysql://... */
    int64_t busy_timeout; /* microseconds to wait for a lock */
    bool create;          /* SQLite: create the file if it is missing */
    bool read_only;       /* refuse every write */
    /** With `read_only`: the database is another program's. It may be a
     * replica, and the session needs no default schema. */
    bool foreign;
    /** The tables that scripts may read but not write. The list ends with an
     * entry whose value is NULL. The pointer may be NULL. Borrowed until
     * db_close. */
    const struct catalog_name *host_tables;
    bool no_prepare; /* do not prepare statements; for poolers */
    /** Microseconds after which the server ends a session that is idle in a
     * transaction, releasing its locks. 0 selects the driver's default. */
    int64_t silence;
    /** Where a lock row allows one writer, writes without it. Only for a table
     * that nothing else depends on. */
    bool unlocked;
    struct db_renewal renewal; /* runs before each connection */
};

/** Capabilities that callers test instead of comparing dialect names. */
enum db_can {
    DB_CAN_NOTIFY = 1 << 0,     /* can notify listeners of commits */
    DB_CAN_SEQUENCE = 1 << 1,   /* positions come from a sequence, with gaps */
    DB_CAN_MANY_HOSTS = 1 << 2, /* several processes can write concurrently */
    /* db_commit_begin returns without waiting, or a commit needs no round
     * trip. */
    DB_CAN_LEAVE = 1 << 5,
    /* An ordered UNION ALL merges its branches' indexes and stops at its
     * limit. */
    DB_CAN_MERGE = 1 << 3,
    DB_SENDS_ALL = 1 << 4, /* the server sends all rows, even unread ones */
    /* A statement that waited for a lock sees the other rows as they were
     * before the wait, not their latest versions. */
    DB_SEES_EARLIER = 1 << 6,
    DB_CAN_UNDO_DDL = 1 << 7,
    /* Even DB_WAIT_NONE waits long enough to complete a deadlock. */
    DB_ALWAYS_WAITS = 1 << 8,
    DB_READS_NO_JSON = 1 << 12,    /* statements need lists instead */
    DB_SWAPS_NO_TABLES = 1 << 13,  /* two tables cannot be renamed atomically */
    DB_SORTS_UTF16 = 1 << 14,      /* U+10000 sorts before U+E000 */
    DB_RENAMES_BY_ALTER = 1 << 15, /* ALTER COLUMN a RENAME TO b */
    DB_DDL_WAITS = 1 << 16, /* for every open transaction, even a reader */
    DB_COUNTS_SAVEPOINTS = 1 << 17, /* see db_is_crowded */
};

/** Opens a connection. UNAVAILABLE if the database cannot be reached, BUSY if
 * another program has locked the file, CONFIG for a bad URL, and PERMANENT for
 * a file that is not a database. */
enum status db_open(const struct db_options *options, struct db **db,
                    struct diag *diag) MUST_CHECK;
void db_close(struct db *db); /* NULL is allowed; rolls back */
/** Starts a new session with the same settings, after LOST. Statements are
 * prepared again, and an in-memory database keeps its content. A locked file
 * returns UNAVAILABLE here; call again later. */
enum status db_reopen(struct db *db, struct diag *diag) MUST_CHECK;

/** Gives the connection its statements. The catalog is borrowed, and must be
 * set before a statement is used by name. */
void db_use_catalog(struct db *db, const struct catalog *catalog);
const struct catalog *db_catalog(const struct db *db);
/** A statement of the connection's catalog. */
const struct db_sql *db_sql_of(const struct db *db, enum sql_statement name);
/** The statement's own SQL, or the one that it names. */
const struct db_sql *db_resolve(const struct db *db,
                                struct db_statement statement);

/** A connection that has no work for this long should be closed. */
#define DB_IDLE_US INT64_C(5000000)

/** Runs `check` after each db_reopen, which returns UNAVAILABLE if the check
 * fails. The connection then stays lost. */
void db_check_reopened(struct db *db,
                       enum status (*check)(void *arg, struct diag *diag),
                       void *arg);

/** Makes every call return LOST with the reason in `diag`, until db_reopen. For
 * a caller whose memory may come from another server. Returns LOST. */
enum status db_lose(struct db *db, struct diag *diag);

/** For tests: creates an empty database on the URL's server and appends its URL
 * to `scratch`. For a file database, it appends the same URL. */
enum status db_scratch(const char *url, struct buffer *scratch,
                       struct diag *diag) MUST_CHECK;
/** Drops a database created by db_scratch, and refuses any other. */
enum status db_scratch_drop(const char *url, struct diag *diag) MUST_CHECK;

const char *db_dialect(const struct db *db);   /* the folder under sql/ */
unsigned db_abilities(const struct db *db);    /* enum db_can bits */
const char *db_url_shown(const struct db *db); /* without the password */
/** Appends a warning with advice if another program makes the database's files
 * grow needlessly. Outside a transaction, it first truncates them as far as
 * possible. It never waits and makes no round trip. */
void db_wal_growth(struct db *db, struct buffer *out);
/** Copies the committed content of a database file to its path plus `suffix`,
 * and appends that path. Other databases append nothing. Call it in a write
 * transaction, so that no other program changes the file meanwhile. */
enum status db_backup(struct db *db, const char *suffix, struct buffer *path,
                      struct diag *diag) MUST_CHECK;
/** Checks, without writing, that the database accepts writes now. Returns LOST
 * if the server is read-only, and UNAVAILABLE for other reasons. Call it
 * outside a transaction. */
enum status db_check_writable(struct db *db, struct diag *diag) MUST_CHECK;
/** After LOST: whether the reason is that the server has become read-only. */
bool db_is_fenced(const struct db *db);
/** A number that changes when db_reopen reaches another server. */
uint64_t db_server_id(const struct db *db);
/** The number of round trips so far (on SQLite, statements run). */
int64_t db_round_trips(const struct db *db);
/** Sets a time limit that ends a script's endless query. A statement still
 * running at `at_us` (clock_monotonic) is interrupted and returns FAILED. 0
 * removes the limit. */
void db_deadline(struct db *db, int64_t at_us);

/** How long a statement waits for a row lock. */
enum db_wait {
    DB_WAIT_USUAL, /* db_options.busy_timeout */
    DB_WAIT_BRIEF, /* a second at most */
    DB_WAIT_YIELD, /* gives up before the server would report a deadlock */
    DB_WAIT_LEAST, /* the shortest useful wait */
    /* The shortest wait that outlasts a small transaction. It applies to the
     * host's statements too. */
    DB_WAIT_SHORT,
    DB_WAIT_BATCH, /* like SHORT, but it outlasts another worker's batch */
    DB_WAIT_NONE,  /* like LEAST, but it applies to the host's statements too */
};

/** The busy timeout of a connection that must not wait for a locked table.
 * A server that counts in whole seconds does not wait at all, if it can. */
#define DB_LEAST_BUSY_US INT64_C(50000)

/** A driver puts this into diag.constraint when a lock wait timed out. */
#define DB_LOCK_TIMEOUT "lock timeout"

/** Whether a CONFLICT is a lock wait that timed out. */
bool db_is_lock_timeout(const struct diag *diag);

/** DDL that waits for its lock blocks the table's readers, so it waits only
 * briefly. After a timeout, wait this long before trying it again. */
#define DB_DDL_PAUSE_US INT64_C(1000000)

/** Sets the lock wait limit inside a transaction. A statement that exceeds it
 * returns CONFLICT. A driver may exempt the host's statements from YIELD and
 * LEAST. The limit ends with the transaction. */
enum status db_lock_wait(struct db *db, enum db_wait wait,
                         struct diag *diag) MUST_CHECK;

/* --- transactions ------------------------------------------------------- */

/** Begins a transaction that may write (SQLite: BEGIN IMMEDIATE). */
enum status db_begin(struct db *db, struct diag *diag) MUST_CHECK;
/** Begins a read-only transaction with a stable snapshot and no write lock. */
enum status db_begin_read(struct db *db, struct diag *diag) MUST_CHECK;
/**
 * Begins a schema change that excludes other programs' schema changes. It is a
 * write transaction or, where DDL commits implicitly, a database lock. In that
 * case a failure keeps the earlier steps, so every step must be repeatable.
 * Other kinds of transaction may refuse db_script and db_create_table. CONFLICT
 * if another program holds the lock. End it with db_commit or db_rollback.
 */
enum status db_begin_schema(struct db *db, struct diag *diag) MUST_CHECK;
/** Sends the queue and commits. On failure the transaction is over; LOST
 * means that the outcome is unknown. *failed_tag as in db_flush. */
enum status db_commit(struct db *db, int64_t *failed_tag,
                      struct diag *diag) MUST_CHECK;
/**
 * Like db_commit, but may return before the database answers. The transaction
 * is then over, and db_commit_end returns its outcome. The results of queries
 * announced with db_announce are already available, so the caller can work
 * while the database writes.
 *
 * Any later statement or db_begin first waits for the commit's answer, and is
 * not affected by the outcome.
 * Call db_commit_end only if this function returns OK.
 */
enum status db_commit_begin(struct db *db, struct diag *diag) MUST_CHECK;
/** Like db_begin, but does not wait for a pending commit. The statements are
 * sent after that commit's answer, and return CONFLICT if it failed. */
enum status db_begin_overlapping(struct db *db, struct diag *diag) MUST_CHECK;
/** Microseconds from db_commit_begin until db_commit_end, or until other work
 * took over the connection. Call it after db_commit_end. */
int64_t db_commit_duration(const struct db *db);
/** Returns the outcome of the commit that db_commit_begin started, as db_commit
 * would. It must be called before the next db_commit_begin. */
enum status db_commit_end(struct db *db, int64_t *failed_tag,
                          struct diag *diag) MUST_CHECK;
/** Cannot fail: a connection that cannot roll back is dropped, and the next
 * call returns LOST. Without a transaction it does nothing. */
void db_rollback(struct db *db);
/** Commits if `status` is OK. Otherwise it rolls back and returns `status`,
 * which may be that of a failed db_begin. */
enum status db_end(struct db *db, enum status status,
                   struct diag *diag) MUST_CHECK;
bool db_in_transaction(const struct db *db);
/** Fails the transaction as if a statement had, and returns diag->status. */
enum status db_fail(struct db *db, struct diag *diag);
/** The name of a table that the server reported as missing since the
 * transaction began, even if that failure was undone. "" if there is none. */
const char *db_missing_table(const struct db *db);
/** Whether a statement has failed with diag.malformed since the last call. */
bool db_take_malformed(struct db *db);
/** The tag of the queued statement that failed the transaction, whichever call
 * sent it. -1 if there is none or it is unknown. */
int64_t db_failed_tag(const struct db *db);

/** Savepoints nest. The queue is sent first. */
enum status db_savepoint(struct db *db, struct diag *diag) MUST_CHECK;
/** Sends the queue if it holds more than savepoints and releases. */
enum status db_flush_statements(struct db *db, struct diag *diag) MUST_CHECK;
/** These queue a savepoint or its release, where the driver has a pipeline. If
 * a statement that was queued before either of them fails, no savepoint can
 * undo that: see db_is_beyond_savepoints. */
enum status db_savepoint_queue(struct db *db, struct diag *diag) MUST_CHECK;
enum status db_release_queue(struct db *db, struct diag *diag) MUST_CHECK;
/** Whether the transaction has failed in a way that no savepoint can undo, so
 * that the caller must use db_rollback. */
bool db_is_beyond_savepoints(const struct db *db);
/** Whether the transaction should end soon, because it has written under many
 * savepoints. Beyond 64 of them, PostgreSQL slows down all its sessions. */
bool db_is_crowded(const struct db *db);
/**
 * Rolls back to the innermost savepoint and ends it. This drops the statements
 * queued since the savepoint, and clears a failure that occurred since. It
 * fails if the whole transaction is gone. After this function or db_release has
 * failed, the transaction's state is unknown and only db_rollback can end it.
 */
enum status db_rollback_to(struct db *db, struct diag *diag) MUST_CHECK;
/** Number of open savepoints. */
int db_savepoints(const struct db *db);
/** These repeat db_rollback_to or db_release until `savepoints` remain, however
 * many a script has left open. */
enum status db_rollback_to_depth(struct db *db, int savepoints,
                                 struct diag *diag) MUST_CHECK;
enum status db_release_to_depth(struct db *db, int savepoints,
                                struct diag *diag) MUST_CHECK;
/** Keeps what was done since the innermost savepoint and ends it. */
enum status db_release(struct db *db, struct diag *diag) MUST_CHECK;

/* --- statements: a round trip each -------------------------------------- */

/** Runs one statement; `affected` may be NULL. The queue is sent first, in the
 * same round trip if there is a pipeline. */
enum status db_execute(struct db *db, struct db_statement statement,
                       int64_t *affected, struct diag *diag) MUST_CHECK;

/** Sends the queue as db_execute does, and opens a result. On OK, the caller
 * must call db_rows_close, before closing the connection. Several results may
 * be open at once, and each ends with its transaction. Parameters are copied.
 */
enum status db_query(struct db *db, struct db_statement statement,
                     struct db_rows **rows, struct diag *diag) MUST_CHECK;
/**
 * Announces a db_query that will run after the next commit, outside a
 * transaction. A driver with a pipeline sends it with the commit, and the later
 * query uses that result. A query that differs runs normally. Announce only
 * queries of rows that never change. The data that the parameters point to must
 * stay valid until the query.
 */
void db_announce(struct db *db, struct db_statement statement);
/** Cancels all announcements; call it before freeing their parameters' data. No
 * transaction may be open. */
void db_withdraw(struct db *db);

/** Moves to the next row; *more is false at the end. It also reports a failed
 * typed read of the previous row. If the result is closed instead, that error
 * fails the transaction. */
enum status db_next(struct db_rows *rows, bool *more,
                    struct diag *diag) MUST_CHECK;
/** Call it before closing a result early. PERMANENT if the server has cut a
 * value, which it reports only after the last row. */
enum status db_rows_stop(struct db_rows *rows, struct diag *diag) MUST_CHECK;
void db_rows_close(struct db_rows *rows); /* NULL is allowed */

/** Receives one row. Any status but OK stops the query. */
typedef enum status (*db_row_fn)(void *arg, struct db_rows *row,
                                 struct diag *diag);

/** Runs a query and gives each of its rows to `fn`. */
enum status db_rows_each(struct db *db, struct db_statement statement,
                         db_row_fn fn, void *arg, struct diag *diag) MUST_CHECK;

size_t db_columns(const struct db_rows *rows);
const char *db_column_name(const struct db_rows *rows, size_t column);
/** Type of this row's value: NULL, INT64, DOUBLE, TEXT or BYTES (SQLite);
 * also BOOL, TIMESTAMP, UUID where the engine knows them. */
enum db_type db_column_type(const struct db_rows *rows, size_t column);
/* Typed reads. A value of another type returns zero and makes the next db_next
 * fail with the column's name. Text is valid until the next db_next. */
bool db_is_null(const struct db_rows *rows, size_t column);
int64_t db_get_int64(struct db_rows *rows, size_t column);
double db_get_double(struct db_rows *rows, size_t column);
bool db_get_bool(struct db_rows *rows, size_t column);
/** Reads a TEXT or BYTES value. */
struct text db_get_text(struct db_rows *rows, size_t column);
int64_t db_get_timestamp(struct db_rows *rows, size_t column);
struct uuid db_get_uuid(struct db_rows *rows, size_t column);

/** Runs a query that returns at most one row with one int64. *found is false if
 * there is no row or the value is NULL. */
enum status db_query_int64(struct db *db, struct db_statement statement,
                           int64_t *value, bool *found,
                           struct diag *diag) MUST_CHECK;

/* --- the queue: one batch, flushed together ------------------------------ */

#define DB_ANY_ROWS INT64_C(-1)

/**
 * Queues one statement. The next flush, query, execute, savepoint or commit
 * sends the queue in order. Parameters are copied, and the text is borrowed
 * until then. Unless `expect` is DB_ANY_ROWS, a different number of affected
 * rows is a CONFLICT and nothing commits. A SELECT affects no rows, but with
 * DB_SEES_EARLIER a host SELECT may expect a number of result rows. `tag` is
 * reported if the statement fails.
 */
enum status db_queue(struct db *db, struct db_statement statement,
                     int64_t expect, int64_t tag, struct diag *diag) MUST_CHECK;
/** Like db_queue, for any number of rows and without a tag. */
enum status db_write(struct db *db, struct db_statement statement,
                     struct diag *diag) MUST_CHECK;

/** What a column does in a bulk statement. */
enum db_role {
    DB_KEY,   /* identifies the row */
    DB_GUARD, /* UPDATE, DELETE: must still hold this value */
    DB_SET,   /* INSERT, UPSERT, UPDATE: the new value */
    DB_ADD, /* UPSERT: added to the stored value (NULL is 0); INSERT: stored */
};

struct db_column {
    const char *name;
    enum db_type type;
    enum db_role role;
};

struct db_table {
    const char *name;
    const struct db_column *columns;
    size_t ncolumns;
    enum db_origin origin;
};

enum db_bulk {
    DB_INSERT,
    DB_UPSERT, /* insert, or update the row that has the same key */
    /** Like DB_UPSERT, but tries the update first. The rows may be written in
     * any order. */
    DB_MERGE,
    DB_UPDATE, /* each row must match key and guards, else CONFLICT */
    DB_DELETE, /* like DB_UPDATE, each row must match */
};

/**
 * Queues `nrows` rows, row-major, `ncolumns` values each (DB_NULL allowed in
 * DB_SET and DB_ADD columns). No two rows have the same key, except in a
 * DB_UPSERT where traits.sequential allows it. `table` and
 * `values` are borrowed until the queue was sent.
 */
enum status db_queue_bulk(struct db *db, enum db_bulk what,
                          const struct db_table *table,
                          const struct db_value *values, size_t nrows,
                          int64_t tag, struct diag *diag) MUST_CHECK;

/** Sends the queue. On failure, *failed_tag (may be NULL) is the failed
 * statement's tag, or -1 if that is unknown. */
enum status db_flush(struct db *db, int64_t *failed_tag,
                     struct diag *diag) MUST_CHECK;

/** Called once for each key that has a row. `index` is the key's index in
 * `keys`. The row has the table's non-key columns, in order. */
typedef enum status (*db_lookup_fn)(void *arg, size_t index,
                                    struct db_rows *row, struct diag *diag);

/**
 * Reads the rows of `nkeys` distinct keys in a constant number of round trips.
 * The table must have exactly one DB_KEY column, of type TEXT or UUID (with
 * `keys` in text form). The queue is sent first, in the same round trip if
 * there is a pipeline. `fn` must not queue statements.
 */
enum status db_lookup(struct db *db, const struct db_table *table,
                      const struct text *keys, size_t nkeys, db_lookup_fn fn,
                      void *arg, struct diag *diag) MUST_CHECK;

/** Queries the database's current time, in microseconds since 1970. */
enum status db_now(struct db *db, int64_t *now_us,
                   struct diag *diag) MUST_CHECK;
/** The database's clock, accurate to about one round trip. It queries the
 * server at most every few seconds, and adds the elapsed time in between. Jumps
 * of this machine's clock do not affect it. */
enum status db_clock(struct db *db, int64_t *now_us,
                     struct diag *diag) MUST_CHECK;
/** Like db_clock, but never queries. Returns false before the first query. */
bool db_clock_known(const struct db *db, int64_t *now_us);

/** Runs a script of several DDL statements. Where DDL commits implicitly, call
 * it outside a transaction. */
enum status db_script(struct db *db, struct text script, enum db_origin origin,
                      struct diag *diag) MUST_CHECK;

#endif
