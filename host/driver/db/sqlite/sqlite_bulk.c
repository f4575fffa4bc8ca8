#include "driver/db/sqlite/sqlite.h"

#include "driver/db/driver_bulk.h"
#include "driver/db/sqlite/sqlite_decimal.h"

/* --- building the statement of one row ----------------------------------- */

static void append_placeholder(struct driver_bulk_text *text, size_t column)
{
    buffer_printf(text->out, "?%zu", column + 1);
}

/*
 * A sum beyond 64 bits would silently become a REAL in a table that is not
 * STRICT; abs() of the smallest integer makes it an error instead.
 */
static void append_sum(struct driver_bulk_text *text, size_t column)
{
    const char *t = text->table->name;
    const char *c = text->table->columns[column].name;
    bool integer = text->table->columns[column].type == DB_INT64;

    if (text->table->columns[column].type == DB_TEXT) {
        buffer_printf(text->out, SQLITE_DECIMAL_ADD "(\"%s\".\"%s\", ?%zu)", t,
                      c, column + 1);
        return;
    }
    if (integer)
        buffer_printf(text->out,
                      "CASE WHEN typeof(\"%s\".\"%s\" + ?%zu) = 'real'"
                      " AND typeof(\"%s\".\"%s\") = 'integer'"
                      " THEN abs(-9223372036854775807 - 1) ELSE ",
                      t, c, column + 1, t, c);
    buffer_printf(text->out, "coalesce(\"%s\".\"%s\", 0) + ?%zu%s", t, c,
                  column + 1, integer ? " END" : "");
}

static void append_conflict(struct driver_bulk_text *text)
{
    const struct db_table *table = text->table;
    struct buffer *out = text->out;
    bool first = true;

    buffer_append_string(out, " ON CONFLICT (");
    for (size_t i = 0; i < table->ncolumns; i++) {
        if (table->columns[i].role != DB_KEY)
            continue;
        buffer_printf(out, "%s\"%s\"", first ? "" : ", ",
                      table->columns[i].name);
        first = false;
    }
    buffer_append_string(out, ") DO ");
    first = true;
    for (size_t i = 0; i < table->ncolumns; i++) {
        const struct db_column *column = &table->columns[i];

        if (column->role == DB_KEY)
            continue;
        buffer_printf(out, "%s\"%s\" = ", first ? "UPDATE SET " : ", ",
                      column->name);
        first = false;
        if (column->role == DB_ADD)
            append_sum(text, i);
        else
            buffer_printf(out, "excluded.\"%s\"", column->name);
    }
    if (first)
        buffer_append_string(out, "NOTHING");
}

/* --- running ------------------------------------------------------------- */

static enum status run_row(struct db_session *session,
                           struct sqlite_statement *statement,
                           const struct db_value *row, size_t ncolumns,
                           bool *found, struct diag *diag)
{
    enum status status;
    int code;

    for (size_t i = 0; i < ncolumns; i++) {
        status = sqlite_statement_bind(session, statement, (int)i + 1, &row[i],
                                       false, diag);
        if (status != STATUS_OK)
            return status;
    }
    session->round_trips++;
    code = sqlite3_step(statement->handle);
    if (code != SQLITE_DONE && code != SQLITE_ROW)
        return sqlite_error(session, code, diag);
    *found = sqlite3_stmt_readonly(statement->handle)
                 ? code == SQLITE_ROW
                 : sqlite3_changes(session->handle) == 1;
    (void)sqlite3_reset(statement->handle);
    return STATUS_OK;
}

/* Names the row by a key column, because other values may be private. */
static enum status row_changed(const struct db_table *table,
                               const struct db_value *row, struct diag *diag)
{
    for (size_t i = 0; i < table->ncolumns; i++) {
        if (table->columns[i].role == DB_KEY && row[i].type == DB_TEXT)
            return diag_set(diag, STATUS_CONFLICT,
                            "the row \"" TEXT_FORMAT
                            "\" of table %s was changed by another process",
                            TEXT_ARGS(row[i].as.text), table->name);
    }
    return diag_set(diag, STATUS_CONFLICT,
                    "a row of table %s was changed by another process",
                    table->name);
}

static enum status prepare(struct db_session *session, enum db_bulk what,
                           const struct db_table *table,
                           struct sqlite_statement **statement,
                           struct diag *diag)
{
    struct driver_bulk_text text = {
        .out = &session->text,
        .table = table,
        .placeholder = append_placeholder,
        .conflict = append_conflict,
        .sum = append_sum,
    };
    struct db_sql sql;
    enum status status = driver_bulk_build(&text, what, diag);

    if (status != STATUS_OK)
        return status;
    sql = db_sql_make(buffer_text(&session->text), table->origin);
    return sqlite_cache_take(session, &sql, statement, diag);
}

static enum status run_bulk(struct db_session *session,
                            const struct db_queued *item, struct diag *diag)
{
    const struct db_table *table = item->table;
    bool exact = item->what == DB_UPDATE || item->what == DB_DELETE;
    struct sqlite_statement *statement, *insert = NULL;
    enum status status = prepare(session, item->what, table, &statement, diag);

    if (status != STATUS_OK)
        return status;
    if (item->what == DB_MERGE)
        status = prepare(session, DB_UPSERT, table, &insert, diag);
    for (size_t i = 0; status == STATUS_OK && i < item->count; i++) {
        const struct db_value *row = item->values + i * table->ncolumns;
        bool found = false;

        status = run_row(session, statement, row, table->ncolumns, &found,
                         diag);
        if (status != STATUS_OK || found)
            continue;
        if (insert != NULL)
            status = run_row(session, insert, row, table->ncolumns, &found,
                             diag);
        else if (exact)
            status = row_changed(table, row, diag);
    }
    if (insert != NULL)
        sqlite_cache_give(session, insert);
    sqlite_cache_give(session, statement);
    return status;
}

static enum status run_statement(struct db_session *session,
                                 const struct db_queued *item,
                                 struct diag *diag)
{
    int64_t affected;
    enum status status;

    status = sqlite_statement_execute(session, &item->sql, item->values,
                                      item->count, &affected, diag);
    if (status == STATUS_OK && item->expect != DB_ANY_ROWS &&
        affected != item->expect)
        return diag_set(diag, STATUS_CONFLICT,
                        "a statement touched %lld rows instead of %lld: "
                        "another process changed them",
                        (long long)affected, (long long)item->expect);
    return status;
}

enum status sqlite_bulk_run(struct db_session *session,
                            const struct db_queued *queue, size_t count,
                            size_t *failed, struct diag *diag)
{
    for (size_t i = 0; i < count; i++) {
        enum status status = queue[i].bulk
                                 ? run_bulk(session, &queue[i], diag)
                                 : run_statement(session, &queue[i], diag);

        if (status != STATUS_OK) {
            *failed = i;
            return status;
        }
    }
    return STATUS_OK;
}

/* --- lookup -------------------------------------------------------------- */

static enum status build_lookup(struct buffer *out,
                                const struct db_table *table, struct diag *diag)
{
    bool first = true;
    enum status status = driver_bulk_check_lookup(table, diag);

    if (status == STATUS_OK)
        status = driver_bulk_check_names(table, diag);
    if (status != STATUS_OK)
        return status;
    buffer_clear(out);
    buffer_append_string(out, "SELECT ");
    for (size_t i = 0; i < table->ncolumns; i++) {
        if (table->columns[i].role == DB_KEY)
            continue;
        buffer_printf(out, "%s\"%s\"", first ? "" : ", ",
                      table->columns[i].name);
        first = false;
    }
    buffer_printf(out, "%s FROM \"%s\" WHERE ", first ? "1" : "", table->name);
    for (size_t i = 0; i < table->ncolumns; i++) {
        if (table->columns[i].role == DB_KEY)
            buffer_printf(out, "\"%s\" = ?1", table->columns[i].name);
    }
    return STATUS_OK;
}

static enum status lookup_key(struct sqlite_rows *rows, struct text key,
                              size_t index, db_lookup_fn fn, void *arg,
                              struct diag *diag)
{
    struct db_session *session = rows->session;
    struct db_value value = db_text_value(key);
    enum status status;
    int code;

    status = sqlite_statement_bind(session, rows->statement, 1, &value, false,
                                   diag);
    if (status != STATUS_OK)
        return status;
    session->round_trips++;
    code = sqlite3_step(rows->statement->handle);
    if (code == SQLITE_ROW)
        status = fn(arg, index, &rows->base, diag);
    else if (code != SQLITE_DONE)
        status = sqlite_error(session, code, diag);
    if (status == STATUS_OK)
        (void)sqlite3_reset(rows->statement->handle);
    return status;
}

enum status sqlite_bulk_lookup(struct db_session *session,
                               const struct db_table *table,
                               const struct text *keys, size_t nkeys,
                               db_lookup_fn fn, void *arg, struct diag *diag)
{
    struct sqlite_rows rows = {.base.driver = &db_sqlite_driver,
                               .session = session};
    struct db_sql sql;
    enum status status;

    status = build_lookup(&session->text, table, diag);
    if (status != STATUS_OK)
        return status;
    sql = db_sql_make(buffer_text(&session->text), table->origin);
    status = sqlite_cache_take(session, &sql, &rows.statement, diag);
    for (size_t i = 0; status == STATUS_OK && i < nkeys; i++)
        status = lookup_key(&rows, keys[i], i, fn, arg, diag);
    if (rows.statement != NULL)
        sqlite_cache_give(session, rows.statement);
    return status;
}
