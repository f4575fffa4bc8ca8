/*
 * Driver -- the interface to a client library. A driver is a constant table of
 * functions, all required unless marked as optional. Only the db core calls it.
 * The core tracks the savepoint depth, the queue and the sticky failure, so a
 * driver keeps only its session.
 *
 * A driver receives the whole queue as an array of struct db_queued. With a
 * pipeline, it sends the queue together with the next command.
 */
#ifndef HOST_DRIVER_DB_DRIVER_H
#define HOST_DRIVER_DB_DRIVER_H

#include "driver/db/db.h"
#include "driver/db/shape.h"
#include "driver/db/traits.h"

#include <stdatomic.h>

struct db_session;    /* defined by each driver */
struct meter;         /* base/telemetry/meter.h */
struct listener_kind; /* driver/db/listener_kind.h */

/* Sets or releases a savepoint in the queue; only for a driver with `behind`.
 */
enum db_step { DB_STEP_NONE, DB_STEP_SAVEPOINT, DB_STEP_RELEASE };

/* Receives the rows of a queued query; only for a driver with `behind`. */
struct db_reader {
    struct db *db;
    db_row_fn fn; /* NULL: any rows are dropped */
    void *arg;
};

struct db_queued {
    enum db_step step; /* if set, `count` is the savepoint's depth */
    bool bulk;
    enum db_bulk what; /* bulk only */
    const struct db_table *table;
    const struct db_value *values; /* rows, or the statement's parameters */
    size_t count;                  /* rows, or number of parameters */
    struct db_sql sql;             /* single statements only */
    int64_t expect;
    int64_t tag;
    bool *race; /* or NULL; see driver/db/db_race.h */
    struct db_reader reader;
};

/* The queue that precedes a statement in the same round trip. */
struct db_lead {
    const struct db_queued *queue;
    size_t count;
    size_t failed; /* set to the index of an item that fails */
};

enum db_ending {
    DB_END_NONE,
    DB_END_COMMIT,
    DB_END_LEAVE, /* send COMMIT without waiting; see `answer` */
};

/* One kind of server. A driver that serves several kinds can embed this struct
 * in its own, next to the session setup, types and syntax that differ. */
struct db_dialect {
    const char *name; /* the folder under sql/ */
    unsigned can;     /* enum db_can bits */
};

struct db_driver {
    /** Returns the connected server's dialect, which is a constant. Called
     * once, after `connect`. */
    const struct db_dialect *(*dialect)(const struct db_session *session);
    /** True if this driver takes the URL. */
    bool (*accepts)(const char *url);

    /** Creates an empty test database on the URL's server and appends its URL
     * to `out`. If `out` is NULL, it drops the URL's database instead.
     * Optional: NULL for file databases. */
    enum status (*scratch)(const char *url, struct buffer *out,
                           struct diag *diag);
    /** Appends the URL of a database of driver/db/scratch_run.h. `path` is its
     * name, and then the rest of its search path with commas. `run` is the
     * run's name. Optional: NULL without the statements of runs. */
    void (*scratch_url)(const char *url, const char *path, const char *run,
                        struct buffer *out);

    enum status (*connect)(const struct db_options *options,
                           struct db_session **session, struct diag *diag);
    void (*disconnect)(struct db_session *session);
    enum status (*reconnect)(struct db_session *session, const char *url,
                             struct diag *diag);
    /** The connection's socket, or -1. Optional: NULL if a session cannot be
     * lent (driver/db/db_lend.h). */
    int (*socket)(const struct db_session *session);
    /** Required with `socket`: replaces db_options.busy_timeout, outside a
     * transaction and without a round trip. */
    enum status (*busy_timeout)(struct db_session *session, int64_t timeout,
                                struct diag *diag);
    /** Undoes what statements have changed in the session. Any failure makes
     * the core reconnect. Optional: NULL if it must always do so. */
    enum status (*renew)(struct db_session *session, struct diag *diag);
    /** Required with `renew`: forgets what it knows of the object `name`. */
    void (*dropped)(struct db_session *session, const char *name);
    /** See db_server_id. Optional: NULL if the database is a file. */
    uint64_t (*server_id)(const struct db_session *session);
    /** The name of the server's engine, if its locks or its order of commits
     * may differ from the dialect's; otherwise NULL. Optional. */
    const char *(*unproven)(const struct db_session *session);
    enum status (*check_writable)(struct db_session *session,
                                  struct diag *diag);

    enum status (*begin)(struct db_session *session, bool write,
                         struct diag *diag);
    /** For databases where DDL commits implicitly: takes the schema lock and
     * allows `script` and `create_table`. A commit or rollback releases the
     * lock. Optional: if NULL, a write transaction is used. */
    enum status (*begin_schema)(struct db_session *session, struct diag *diag);
    /** Runs the queue in order, then commits when `end` says so. When a
     * statement fails the rest is not run and *failed is its index. */
    enum status (*run)(struct db_session *session,
                       const struct db_queued *queue, size_t count,
                       enum db_ending end, size_t *failed, struct diag *diag);
    /** Whether `run` may be called with DB_END_LEAVE now. Optional: if NULL,
     * DB_END_LEAVE is never used. */
    bool (*leaves)(const struct db_session *session);
    /** Waits for the outcome of a `run` with DB_END_LEAVE. The results of
     * announced queries arrive before the outcome. Nothing else is sent between
     * the two calls. */
    enum status (*answer)(struct db_session *session, size_t *failed,
                          struct diag *diag);
    /** Returns the result of an announced query if it has arrived, or NULL. It
     * does not use the connection. */
    struct db_rows *(*announced)(struct db_session *session,
                                 const struct db_sql *sql,
                                 const struct db_value *params, size_t nparams);
    /** Rolls back. Returns false if the session is unusable and must be
     * reconnected; `why`, which may be NULL, then has the reason if known. */
    bool (*rollback)(struct db_session *session, struct diag *why);
    /** These functions name the savepoint after `depth`, which starts at 1. */
    enum status (*savepoint)(struct db_session *session, int depth,
                             struct diag *diag);
    enum status (*rollback_to)(struct db_session *session, int depth,
                               struct diag *diag);
    enum status (*release)(struct db_session *session, int depth,
                           struct diag *diag);

    enum status (*execute)(struct db_session *session, const struct db_sql *sql,
                           const struct db_value *params, size_t nparams,
                           int64_t *affected, struct diag *diag);
    enum status (*query)(struct db_session *session, const struct db_sql *sql,
                         const struct db_value *params, size_t nparams,
                         struct db_rows **rows, struct diag *diag);
    /** Optional: NULL without a pipeline. Does `run` with DB_END_NONE, and then
     * `query` or, if `rows` is NULL, `execute`, in one round trip. The queue is
     * not empty. If it fails, the statement may run, but has no result. */
    enum status (*behind)(struct db_session *session, struct db_lead *lead,
                          const struct db_sql *sql,
                          const struct db_value *params, size_t nparams,
                          struct db_rows **rows, int64_t *affected,
                          struct diag *diag);
    /** Optional: NULL if this kind of database has no change notifications. */
    const struct listener_kind *listener;
    /** Optional: NULL without a pipeline. See db_announce. */
    void (*announce)(struct db_session *session, const struct db_sql *sql,
                     const struct db_value *params, size_t nparams);
    /** Required with `announce`: drops all announcements. No commit is
     * pending. */
    void (*withdraw)(struct db_session *session);
    enum status (*lookup)(struct db_session *session,
                          const struct db_table *table, const struct text *keys,
                          size_t nkeys, db_lookup_fn fn, void *arg,
                          struct diag *diag);
    /** Optional: NULL without a pipeline. Does `run` with DB_END_NONE and then
     * `lookup`, in one round trip. The queue is not empty. */
    enum status (*lookup_behind)(struct db_session *session,
                                 const struct db_queued *queue, size_t count,
                                 size_t *failed, const struct db_table *table,
                                 const struct text *keys, size_t nkeys,
                                 db_lookup_fn fn, void *arg, struct diag *diag);
    enum status (*script)(struct db_session *session, struct text script,
                          enum db_origin origin, struct diag *diag);
    enum status (*now)(struct db_session *session, int64_t *now_us,
                       struct diag *diag);
    /** The query of `now`. Optional: NULL without a pipeline. */
    const char *now_query;
    /** Outside a transaction, truncates the unused part of the database's
     * files. Appends a warning if another program prevents them from shrinking.
     * It contacts no server. Optional: NULL if there are no such files. */
    void (*wal_growth)(struct db_session *session, struct buffer *out);
    /** See db_backup. Optional: NULL if the database is not a file. */
    enum status (*backup)(struct db_session *session, const char *suffix,
                          struct buffer *path, struct diag *diag);
    int64_t (*round_trips)(const struct db_session *session);
    /** The server's number for the session, or 0 if a pooler hides it.
     * Optional: NULL without the statement lock_holder. */
    int64_t (*session_id)(const struct db_session *session);
    /** Optional; see db_cluster_builds_online. */
    bool (*builds_online)(const struct db_session *session);
    /** Optional: for a driver that waits for locks itself, and so can measure
     * those waits. `meter` may be NULL. */
    void (*meter)(struct db_session *session, struct meter *meter);
    void (*deadline)(struct db_session *session, int64_t at_us);
    /** Both are optional; see driver/db/db_long_read.h. */
    void (*watch)(struct db_session *session, const atomic_bool *abandoned);
    int64_t (*wal_percent)(struct db_session *session, bool trim);
    /** Returns a statement that sets the lock wait limit for the open
     * transaction, or NULL if none is needed. Optional: NULL if the database
     * has no row locks. */
    const char *(*lock_wait)(struct db_session *session, enum db_wait wait);
    /** A query that names each other transaction that may block the DDL ?1.
     * Optional: NULL if DDL waits like other statements. */
    const char *ddl_blockers;
    /** Required with `ddl_blockers`: lets DDL wait for locks until this
     * monotonic time. 0 restores the brief wait. */
    void (*ddl_wait)(struct db_session *session, int64_t until);

    const struct traits_source *traits;
    /** Drops cached table definitions. Optional: NULL if the driver caches
     * none. */
    void (*forget_tables)(struct db_session *session);
    enum status (*create_table)(struct db_session *session,
                                const struct db_shape *shape,
                                struct diag *diag);
    enum status (*alter_table)(struct db_session *session,
                               const struct db_alteration *alteration,
                               struct diag *diag);
    enum status (*describe_table)(struct db_session *session, const char *name,
                                  struct arena *arena, struct db_shape *shape,
                                  bool *exists, struct diag *diag);
    /** Appends a table's or column's name as create_table made it. */
    void (*print_name)(const char *name, struct buffer *out);
    /** Optional: appends a date YYYY-MM-DD as the database spells it. */
    void (*print_date)(struct text date, struct buffer *out);
    /** Appends the CREATE statements of a shape to `out`. */
    void (*print_table)(const struct db_session *session,
                        const struct db_shape *shape, struct buffer *out);
    /** Returns NULL if `actual` can hold every value of `wanted`, and otherwise
     * the type that it should have. */
    const char *(*column_fits)(const struct db_session *session,
                               const struct db_shape_column *wanted,
                               const struct db_shape_column *actual);

    /* These work on an open result, which starts with a pointer to its
     * driver. */
    enum status (*next)(struct db_rows *rows, bool *more, struct diag *diag);
    void (*rows_close)(struct db_rows *rows);
    size_t (*columns)(const struct db_rows *rows);
    const char *(*column_name)(const struct db_rows *rows, size_t column);
    /** Optional; see db_rows_stop. */
    enum status (*rows_stop)(struct db_rows *rows, struct diag *diag);
    enum db_type (*column_type)(const struct db_rows *rows, size_t column);
    int64_t (*get_int64)(struct db_rows *rows, size_t column);
    double (*get_double)(struct db_rows *rows, size_t column);
    bool (*get_bool)(struct db_rows *rows, size_t column);
    struct text (*get_text)(struct db_rows *rows, size_t column);
    int64_t (*get_timestamp)(struct db_rows *rows, size_t column);
    struct uuid (*get_uuid)(struct db_rows *rows, size_t column);
};

/* The first member of every driver's result. A getter that finds a value of
 * another type calls db_rows_mismatch, and driver/db/db_rows.c reports it. */
struct db_rows {
    const struct db_driver *driver;
    struct db *db; /* set by the core; a bad row fails its transaction */
    size_t hidden; /* trailing columns hidden from the caller */
    bool mismatch;
    size_t mismatch_column;
    const char *mismatch_wanted; /* expected type, such as "an integer" */
};

/** Records the row's first value that had the wrong type. */
static inline void db_rows_mismatch(struct db_rows *rows, size_t column,
                                    const char *wanted)
{
    if (rows->mismatch)
        return;
    rows->mismatch = true;
    rows->mismatch_column = column;
    rows->mismatch_wanted = wanted;
}

/** Returns PERMANENT, naming the column, the expected type, the value and the
 * row. */
enum status db_rows_mismatch_error(struct db_rows *rows, struct diag *diag);

/** Gives the reader each row. The caller closes `rows`. */
enum status db_rows_deliver(struct db_rows *rows,
                            const struct db_reader *reader, struct diag *diag);

/** The start of the message of a LOST error that a read-only server caused. */
#define DRIVER_READ_ONLY "the server is not accepting writes"

#define DRIVER_PROBE_INTERVAL_US INT64_C(1000000)
#define DRIVER_PROBE_SOONEST_US  (DRIVER_PROBE_INTERVAL_US / 4)

/** How long a closing connection waits for unread answers. The server would log
 * it as aborted otherwise. */
#define DRIVER_CLOSE_US INT64_C(250000)

/** How often a waiting driver reads the flag of db_long_read_watch. */
#define DRIVER_WATCH_US INT64_C(100000)

/** Returns how often to probe a silent server. Under a deadline (0: none), a
 * hung server must be detected early, or the delay would be blamed on the
 * statement. */
static inline int64_t driver_probe_interval(int64_t deadline, int64_t silence,
                                            int64_t now)
{
    int64_t share = (deadline - now) / 8;

    if (deadline == 0 || share > silence)
        return silence;
    return share > DRIVER_PROBE_SOONEST_US ? share : DRIVER_PROBE_SOONEST_US;
}

/** Returns the time limit of a probe, given how long the session took to
 * connect. */
static inline int64_t driver_probe_timeout(int64_t connect_us)
{
    return 2 * DRIVER_PROBE_INTERVAL_US + 4 * connect_us;
}

/** Shortens a probe's `timeout` under a near deadline (0: none), because even a
 * brief hang would use up the time that is left. */
static inline int64_t driver_probe_patience(int64_t timeout, int64_t deadline,
                                            int64_t now)
{
    int64_t usual = 2 * DRIVER_PROBE_INTERVAL_US;
    int64_t share = (deadline - now) / 4;

    if (deadline == 0 || share >= usual)
        return timeout;
    return timeout - usual + (share > usual / 4 ? share : usual / 4);
}

extern const struct db_driver db_sqlite_driver;
extern const struct db_driver db_postgres_driver;
extern const struct db_driver db_mysql_driver;
extern const struct db_driver db_jdbc_driver;

#endif
