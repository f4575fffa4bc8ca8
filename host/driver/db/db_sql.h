/*
 * Statements -- SQL text with the values of its parameters.
 *
 * A connection finds the statements of sql/ in its catalog, so a caller only
 * names one. This queues statement/shadow_delete.sql with one parameter:
 *
 *   db_write(db, SQL(SHADOW_DELETE, db_string(name)), diag);
 */
#ifndef HOST_DRIVER_DB_DB_SQL_H
#define HOST_DRIVER_DB_DB_SQL_H

#include "driver/db/value.h"

/** The source of a statement. Scripts may not change the session or the schema:
 * PRAGMA, ATTACH, BEGIN, SET, CREATE and the like are refused. */
enum db_origin {
    DB_HOST,
    DB_PERSON, /* from a test or from `moontide copy`; unrestricted */
    DB_SCRIPT,
    DB_SCRIPT_READ, /* a script's statement that may only read */
};

/** A statement's text in the dialect's own parameter style. The text must
 * outlive the connection's use of it (catalog, declaration). */
struct db_sql {
    struct text text;
    uint64_t hash; /* hash of text; key of the statement cache */
    enum db_origin origin;
    /** The result may be large, so the driver holds one row at a time. No other
     * statement may run until the result is closed. */
    bool large;
    /** The statement cannot run in a transaction, such as CREATE INDEX
     * CONCURRENTLY. Only for db_execute, while no transaction is open. */
    bool alone;
    bool reads; /* it is known to write and lock nothing */
};

struct db_sql db_sql_make(struct text text, enum db_origin origin);

/* The values are in the generated sql_statements.h. No header includes that
 * file, so a new statement recompiles only the files that name statements. */
enum sql_statement { SQL_NONE = -1 };

/** Make it with the macros below. It borrows the values, and those given to SQL
 * or DB_BIND live only until the end of the enclosing block. */
struct db_statement {
    const struct db_sql *sql; /* NULL for the catalog's statement `name` */
    enum sql_statement name;
    const struct db_value *params;
    size_t nparams;
};

/** SQL(NAME, values...): the statement SQL_NAME of the connection's catalog. */
#define SQL(...) DB_BIND(SQL_##__VA_ARGS__)
/** DB_BIND(which, values...): `which` is an enum sql_statement, or points to a
 * struct db_sql. */
#define DB_BIND(...) DB_BIND_PADDED(__VA_ARGS__, {0})
/** Like DB_BIND, with all values of an array. */
#define DB_BIND_ALL(which, array)                                              \
    DB_BIND_N(which, array, sizeof(array) / sizeof(*(array)))
/** Like DB_BIND, with the first `count` values. */
#define DB_BIND_N(which, values, count)                                        \
    _Generic((which), struct db_sql *: db_sql_bind, const struct db_sql *: db_sql_bind, default: db_sql_bind_name)(which, values, count)

/* C11 has no empty arrays, so DB_BIND adds one value that is not counted. */
#define DB_BIND_PADDED(which, ...)                                             \
    DB_BIND_N(which, ((const struct db_value[]){__VA_ARGS__}),                 \
              sizeof((const struct db_value[]){__VA_ARGS__}) /                 \
                      sizeof(struct db_value) -                                \
                  1)

static inline struct db_statement db_sql_bind(const struct db_sql *sql,
                                              const struct db_value *params,
                                              size_t nparams)
{
    return (struct db_statement){sql, SQL_NONE, params, nparams};
}

static inline struct db_statement
db_sql_bind_name(enum sql_statement name, const struct db_value *params,
                 size_t nparams)
{
    return (struct db_statement){NULL, name, params, nparams};
}

#endif
