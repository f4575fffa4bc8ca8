/*
 * PostgreSQL session -- the state of one connection: its pipeline, cached
 * statements and announced queries. Only this folder includes it.
 */
#ifndef HOST_DRIVER_DB_POSTGRES_POSTGRES_SESSION_H
#define HOST_DRIVER_DB_POSTGRES_POSTGRES_SESSION_H

#include "base/buffer.h"
#include "base/sizes.h"
#include "driver/db/catalog.h"
#include "driver/db/driver.h"

#include <libpq-fe.h>

#define POSTGRES_STEPS_MAX    32 /* unsent savepoint commands */
#define POSTGRES_AHEAD_MAX    8  /* results of announced queries */
#define POSTGRES_AHEAD_PARAMS 16

/* Types by their object ids, which never change (pg_type.dat). */
enum postgres_oid {
    PG_UNKNOWN_TYPE = 0, /* the server infers it */
    PG_BOOL = 16,
    PG_BYTEA = 17,
    PG_NAME = 19,
    PG_INT8 = 20,
    PG_INT2 = 21,
    PG_INT4 = 23,
    PG_TEXT = 25,
    PG_OID = 26,
    PG_JSON = 114,
    PG_FLOAT4 = 700,
    PG_FLOAT8 = 701,
    PG_UNKNOWN = 705,
    PG_MONEY = 790,
    PG_BOOL_ARRAY = 1000,
    PG_BYTEA_ARRAY = 1001,
    PG_TEXT_ARRAY = 1009,
    PG_INT8_ARRAY = 1016,
    PG_FLOAT8_ARRAY = 1022,
    PG_BPCHAR = 1042,
    PG_VARCHAR = 1043,
    PG_DATE = 1082,
    PG_TIME = 1083,
    PG_TIMESTAMP = 1114,
    PG_TIMESTAMPTZ = 1184,
    PG_TIMESTAMPTZ_ARRAY = 1185,
    PG_BIT = 1560,
    PG_NUMERIC = 1700,
    PG_UUID = 2950,
    PG_UUID_ARRAY = 2951,
    PG_JSONB = 3802,
};

/** A cached statement. Its name on the server consists of its slot and tag. */
struct postgres_statement {
    char *text; /* the caller's text; NULL: the slot is free */
    size_t len;
    uint64_t hash;
    enum db_origin origin;
    char *sent_text; /* with $n instead of ?n */
    unsigned *types; /* parameter types, as prepared */
    size_t nparams;
    uint32_t tag; /* hash of the text and the types */
    uint32_t server_tag;
    bool on_server; /* the server has a statement with `server_tag` */
    bool ready;     /* the server's statement has this text */
    /** The last pipeline that used the statement. The statement is not evicted
     * until that pipeline ends. */
    uint64_t pipe;
    uint64_t used;  /* order of last use */
    uint64_t runs;  /* executions since it was cached */
    uint64_t plans; /* value of `runs` at which it is prepared again */
};

struct postgres_cache {
    struct postgres_statement places[SIZE_DEFAULT(POSTGRES_STATEMENTS)];
    uint64_t clock;
    bool scripted;        /* a `tables` file has run */
    uint64_t scripted_at; /* `clock` before the first one */
};

/** The kind of a sent command, which determines how its answer is read. */
enum postgres_sent {
    PG_SENT_BEGIN,
    PG_SENT_SETTING, /* the driver's savepoints and settings */
    PG_SENT_SESSION, /* postgres_settings_send */
    PG_SENT_SERVER_CHECK,
    PG_SENT_DEALLOCATE,
    PG_SENT_PREPARE,
    PG_SENT_STATEMENT,
    PG_SENT_COMMIT,
    PG_SENT_AHEAD, /* an announced query; `item` is its slot */
    PG_SENT_SYNC,  /* ends a pipeline part that is answered separately */
};

struct postgres_command {
    enum postgres_sent sent;
    int place;                      /* cache slot; -1: none */
    size_t item;                    /* queue index, or PG_NO_ITEM */
    const struct db_reader *reader; /* of a queued query, or NULL */
    enum db_origin origin;
};

#define PG_NO_ITEM SIZE_MAX

#define PG_PASSWORD_DELIMITERS "/@" /* see db_url_conceal */

/** SAVEPOINT, RELEASE or ROLLBACK TO that has not been sent. */
struct postgres_step {
    const char *what;
    int depth;
};

/** Parameters in the form of libpq's arrays; `values` points into the
 * caller's texts and into `bytes`. */
struct postgres_params {
    size_t count;
    size_t capacity;
    unsigned *types;
    const char **values; /* NULL: SQL NULL */
    int *lengths;
    int *formats;    /* 1: binary */
    size_t *offsets; /* offset of each value in `bytes`, unless borrowed */
    struct buffer bytes;
    bool rows; /* the arrays are the rows of a bulk statement */
};

/** A column's name and type, for bulk statements. */
struct postgres_column {
    char name[64]; /* lower case */
    unsigned type;
    char type_name[264]; /* may be qualified and quoted; has no length */
};

struct postgres_columns; /* postgres_columns.c */

/** An announced query, and its result once that has arrived. */
struct postgres_ahead {
    struct db_sql sql;
    struct db_value params[POSTGRES_AHEAD_PARAMS];
    size_t nparams;
    bool wanted;      /* to be sent with the next commit */
    bool coming;      /* its rows are next on the connection */
    PGresult *result; /* NULL: not received */
    uint64_t used;
    int64_t *integers; /* copy of the integer array parameter, if any */
};

struct db_session {
    PGconn *conn; /* NULL: closed */
    char *url;
    int server_pid;           /* behind a pooler, PQbackendPID is made up */
    bool pooled;              /* other clients may use the server's session */
    char server_identity[48]; /* PG_SERVER_IDENTITY */
    int64_t probe_timeout;
    bool read_only;
    bool foreign; /* see struct db_options */
    bool prepare;
    bool altered; /* a person's statement may have changed the session */
    int64_t busy_timeout;
    /** The server lacks that timeout. Each transaction sets it, until one
     * commits. */
    bool timeout_unset;
    int64_t ddl_until; /* see db_driver.ddl_wait */
    /* Idle limit in a transaction, in microseconds; 0: the default. */
    int64_t silence;
    const struct catalog_name *host_tables; /* scripts may not write them */

    bool in_transaction; /* begun with db_begin or db_begin_read */
    bool writes;         /* begun with db_begin */
    /* Deferred commands, sent at the start of the next pipeline. */
    bool begin_pending;
    const char *first_wait; /* sets lock_timeout after BEGIN; may be NULL */
    struct postgres_step steps[POSTGRES_STEPS_MAX];
    size_t nsteps;
    enum db_origin origin; /* origin of the statement that an error refers to */

    char usual_wait[80];          /* the statement that restores lock_timeout */
    int64_t deadline;             /* a clock_monotonic time; 0: none */
    const atomic_bool *abandoned; /* see db_long_read_watch */
    bool cancelled;               /* the deadline passed in this pipeline */
    /** If `cancelled` is set, the time at which to stop waiting for the
     * answer. */
    int64_t give_up_at;

    /* The commands of the current pipeline. */
    struct postgres_command *commands;
    size_t ncommands;
    size_t commands_capacity;
    size_t nread; /* number of commands already answered */
    /** The pipeline's COMMIT was sent, and its answer is still unread. */
    bool in_flight;
    /** The first two commands are an earlier ROLLBACK and its sync, whose
     * answers are unread. */
    bool rolls_back;
    bool streaming;   /* command `nread` is being read row by row */
    uint64_t streams; /* number of streams started so far */
    uint64_t pipe;

    struct postgres_cache cache;
    struct postgres_columns *columns;
    struct postgres_ahead ahead[POSTGRES_AHEAD_MAX];
    uint64_t ahead_clock;
    unsigned omitted_settings; /* bits; the server lacks or refuses them */
    struct buffer settings; /* sent in each transaction when using a pooler */
    int64_t settings_sent;
    struct buffer text; /* scratch space for building statements */
    struct postgres_params params;
    int64_t round_trips;
};

#endif
