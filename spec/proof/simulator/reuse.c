#include "reuse.h"

#include "driver/db/catalog.h"
#include "driver/db/sqlite/sqlite.h"
#include "sql_statements.h"
#include "trace.h"

#include <stdio.h>

#define IDLE_MAX 16

static const struct db_driver *const real = &db_sqlite_driver;

static struct {
    struct db_session *idle[IDLE_MAX];
    int count;
    struct db_session *lists; /* in memory; has a table for each result */
} kept;

enum status reuse_connect(const struct db_options *options,
                          struct db_session **session, struct diag *diag)
{
    enum status status;

    for (int i = kept.count - 1; i >= 0; i--) {
        if (kept.idle[i]->read_only != options->read_only ||
            kept.idle[i]->busy_timeout != options->busy_timeout)
            continue;
        *session = kept.idle[i];
        kept.idle[i] = kept.idle[--kept.count];
        return STATUS_OK;
    }
    status = real->connect(options, session, diag);
    /* No run moves the files, so each call need not look for them. */
    if (status == STATUS_OK)
        sqlite_identity_free(&(*session)->identity);
    return status;
}

void reuse_disconnect(struct db_session *session)
{
    real->deadline(session, 0);
    if (kept.count < IDLE_MAX && real->rollback(session, NULL))
        kept.idle[kept.count++] = session;
    else
        real->disconnect(session);
}

static sqlite3_stmt *prepare(struct db_session *session, struct text sql)
{
    sqlite3_stmt *statement;

    session->origin = DB_HOST;
    if (sqlite3_prepare_v2(session->handle, sql.data, (int)sql.len, &statement,
                           NULL) != SQLITE_OK)
        trace_fail("%s", sqlite3_errmsg(session->handle));
    return statement;
}

static bool step(sqlite3_stmt *statement)
{
    int code = sqlite3_step(statement);

    if (code != SQLITE_ROW && code != SQLITE_DONE)
        trace_fail("%s", sqlite3_errstr(code));
    return code == SQLITE_ROW;
}

/* A failover raises the version too, because it uses SQLite's backup. */
static int schema_version(struct db_session *session)
{
    sqlite3_stmt *row = prepare(session, TEXT_LITERAL("PRAGMA schema_version"));
    int version = step(row) ? sqlite3_column_int(row, 0) : 0;

    sqlite3_finalize(row);
    return version;
}

static void keep_list(struct db_session *session, struct text query,
                      const char *table)
{
    char sql[96];
    sqlite3_stmt *row, *insert;

    (void)snprintf(sql, sizeof(sql), "CREATE TABLE %s (a, b, c, d)", table);
    if (sqlite3_exec(kept.lists->handle, sql, NULL, NULL, NULL) != SQLITE_OK)
        return; /* it exists */
    (void)snprintf(sql, sizeof(sql), "INSERT INTO %s VALUES (?, ?, ?, ?)",
                   table);
    insert = prepare(kept.lists, text_of(sql));
    for (row = prepare(session, query); step(row); sqlite3_reset(insert)) {
        for (int i = 0; i < sqlite3_column_count(row); i++)
            if (sqlite3_bind_value(insert, i + 1,
                                   sqlite3_column_value(row, i)) != SQLITE_OK)
                trace_fail("table %s needs more columns", table);
        (void)step(insert);
    }
    sqlite3_finalize(row);
    sqlite3_finalize(insert);
}

enum status reuse_query(struct db_session *session, const struct db_sql *sql,
                        const struct db_value *params, size_t nparams,
                        struct db_rows **rows, struct diag *diag)
{
    const bool keys = sql->text.data ==
                      catalog_raw("sqlite", SQL_SCHEMA_KEYS).data;
    const bool columns = sql->text.data ==
                         catalog_raw("sqlite", SQL_SCHEMA_COLUMNS).data;
    const struct db_options memory = {.url = "sqlite::memory:"};
    char table[32], text[64];
    struct db_sql copy;

    /* A rollback lets another schema have the same version. */
    if (!(keys || columns) || (session->in_transaction && session->writes))
        return real->query(session, sql, params, nparams, rows, diag);
    if (kept.lists == NULL &&
        (real->connect(&memory, &kept.lists, diag) != STATUS_OK ||
         real->begin(kept.lists, true, diag) != STATUS_OK))
        trace_fail("%s", diag->message);
    (void)snprintf(table, sizeof(table), "%s_%d", keys ? "keys" : "columns",
                   schema_version(session));
    keep_list(session, sql->text, table);
    (void)snprintf(text, sizeof(text), "SELECT * FROM %s", table);
    copy = db_sql_make(text_of(text), DB_HOST);
    return real->query(kept.lists, &copy, NULL, 0, rows, diag);
}
