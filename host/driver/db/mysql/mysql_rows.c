#include "driver/db/mysql/mysql_cell.h"

#include "base/memory.h"

#include <mysqld_error.h>
#include <stdlib.h>

struct mysql_saved {
    struct mysql_saved *next;
    struct saved_cell {
        union mysql_number value;
        const char *text; /* `length` bytes, for a text cell */
        unsigned long length;
        my_bool is_null;
    } cells[];
};

static struct mysql_rows *own(struct db_rows *rows)
{
    return (struct mysql_rows *)rows;
}

/* --- results -------------------------------------------------------------- */

static void save(struct mysql_rows *rows);

/* If a host statement set LAST_INSERT_ID(value), returns that value as a row.
 * This emulates RETURNING. */
static void return_insert_id(struct mysql_rows *rows)
{
    int64_t id = (int64_t)mysql_stmt_insert_id(rows->statement->handle);

    if (id == 0)
        return;
    mysql_cell_set_integer(rows->statement, id);
    save(rows);
}

static enum status bind_cells(struct db_session *session,
                              struct mysql_statement *statement,
                              struct diag *diag)
{
    if (mysql_stmt_field_count(statement->handle) > 0)
        return mysql_cell_bind_result(session, statement, diag);
    mysql_cell_free_all(statement); /* the statement returns no rows */
    return STATUS_OK;
}

static struct mysql_rows *open_rows(struct db_session *session,
                                    struct mysql_statement *statement)
{
    struct mysql_rows *result = mem_alloc(sizeof(*result));

    result->base.driver = &db_mysql_driver;
    result->session = session;
    result->statement = statement;
    result->next = session->open;
    result->last_saved = &result->saved;
    session->open = result;
    if (statement->ncells > 0)
        session->streaming = result;
    else if (statement->origin == DB_HOST)
        return_insert_id(result);
    return result;
}

enum status mysql_rows_deliver(struct db_session *session,
                               struct mysql_statement *statement,
                               const struct db_reader *reader,
                               struct diag *diag)
{
    struct mysql_rows *result;
    enum status status = bind_cells(session, statement, diag);

    if (status != STATUS_OK) {
        (void)mysql_stmt_free_result(statement->handle);
        return status;
    }
    result = open_rows(session, statement);
    result->borrows = true;
    status = db_rows_deliver(&result->base, reader, diag);
    mysql_rows_close(&result->base);
    return status;
}

enum status mysql_rows_behind(struct db_session *session, struct db_lead *lead,
                              const struct db_sql *sql,
                              const struct db_value *params, size_t nparams,
                              struct db_rows **rows, struct diag *diag)
{
    struct mysql_statement *statement;
    struct mysql_rows *result;
    enum status status;

    status = mysql_queue_start(session, lead, sql, params, nparams, &statement,
                               diag);
    if (status != STATUS_OK)
        return status;
    status = bind_cells(session, statement, diag);
    if (status != STATUS_OK) {
        mysql_cache_drop(session, statement);
        return status;
    }
    result = open_rows(session, statement);
    status = mysql_galera_touch(session, sql, params, nparams, diag);
    if (status == STATUS_OK)
        *rows = &result->base;
    else
        mysql_rows_close(&result->base);
    return status;
}

enum status mysql_rows_query(struct db_session *session,
                             const struct db_sql *sql,
                             const struct db_value *params, size_t nparams,
                             struct db_rows **rows, struct diag *diag)
{
    return mysql_rows_behind(session, NULL, sql, params, nparams, rows, diag);
}

/* Reads and drops the rows that are still on the connection. */
static void discard(struct mysql_rows *rows)
{
    rows->session->streaming = NULL;
    mysql_limits_watch(rows->session, false);
    (void)mysql_stmt_free_result(rows->statement->handle);
    mysql_watch_disarm(rows->session->watch);
}

static void end(struct mysql_rows *rows)
{
    struct mysql_rows **at = &rows->session->open;

    if (rows->statement == NULL)
        return;
    /* Releasing the statement discards any rows still on the connection, even
     * another result's, so buffer those rows first. */
    if (rows->session->streaming != rows)
        mysql_rows_buffer(rows->session);
    while (*at != rows)
        at = &(*at)->next;
    *at = rows->next;
    if (rows->session->streaming == rows)
        discard(rows);
    mysql_cell_shrink(rows->statement);
    if (!rows->borrows)
        mysql_cache_give(rows->session, rows->statement);
    rows->statement = NULL;
    arena_free(&rows->arena);
}

void mysql_rows_end_all(struct db_session *session)
{
    if (session->streaming != NULL)
        end(session->streaming);
    while (session->open != NULL)
        end(session->open);
}

/* A text that did not fit is fetched again into a buffer of its size. */
static enum status fetch_long(struct mysql_rows *rows, struct diag *diag)
{
    struct mysql_statement *statement = rows->statement;
    bool grown = false;

    for (size_t i = 0; i < statement->ncells; i++) {
        struct mysql_cell *cell = &statement->cells[i];
        MYSQL_BIND *bind = &statement->binds[i];

        if (cell->is_null || cell->length <= cell->capacity ||
            bind->buffer != cell->buffer)
            continue;
        mysql_cell_grow(cell, cell->length + cell->length / 4, bind);
        grown = true;
        if (mysql_stmt_fetch_column(statement->handle, bind, (unsigned)i, 0) !=
            0)
            return mysql_fault_statement(rows->session, statement->handle,
                                         diag);
    }
    /* Bind again, so that the next row goes into the new buffers. */
    if (grown &&
        mysql_stmt_bind_result(statement->handle, statement->binds) != 0)
        return mysql_fault_statement(rows->session, statement->handle, diag);
    return STATUS_OK;
}

/* A SELECT only warns when it shortens a long value, or replaces it by NULL. */
static enum status check_whole(struct db_session *session, struct diag *diag)
{
    MYSQL_RES *warnings;
    MYSQL_ROW row;
    enum status status = mysql_statement_ask(session, "SHOW WARNINGS",
                                             &warnings, diag);

    if (status != STATUS_OK)
        return status;
    while (status == STATUS_OK && (row = mysql_fetch_row(warnings)) != NULL) {
        const long code = strtol(row[1], NULL, 10);

        if (code == ER_CUT_VALUE_GROUP_CONCAT ||
            code == ER_WARN_ALLOWED_PACKET_OVERFLOWED)
            status = diag_set(diag, STATUS_PERMANENT,
                              "a value is too long for the server (%s); return "
                              "it as several rows",
                              row[2]);
    }
    mysql_free_result(warnings);
    return status;
}

/* Fetches the next row from the connection. */
static enum status fetch(struct mysql_rows *rows, bool *more, struct diag *diag)
{
    enum status status;
    int code;

    mysql_limits_watch(rows->session, false);
    code = mysql_stmt_fetch(rows->statement->handle);
    if (mysql_watch_disarm(rows->session->watch))
        code = 1; /* the library's code for an error */
    *more = false;
    if (code == 0 || code == MYSQL_DATA_TRUNCATED) {
        status = fetch_long(rows, diag);
        *more = status == STATUS_OK;
        return status;
    }
    if (rows->session->streaming == rows)
        rows->session->streaming = NULL;
    if (code == MYSQL_NO_DATA)
        return rows->statement->origin != DB_HOST &&
                       mysql_client.has_warnings(rows->session->handle)
                   ? check_whole(rows->session, diag)
                   : STATUS_OK;
    return mysql_fault_statement(rows->session, rows->statement->handle, diag);
}

/* --- buffered rows -------------------------------------------------------- */

static void save(struct mysql_rows *rows)
{
    const struct mysql_statement *statement = rows->statement;
    struct mysql_saved *saved = arena_alloc(
        &rows->arena,
        sizeof(*saved) + statement->ncells * sizeof(struct saved_cell));

    saved->next = NULL;
    for (size_t i = 0; i < statement->ncells; i++) {
        const struct mysql_cell *cell = &statement->cells[i];
        struct text text = {cell->buffer, cell->length};
        bool copied = mysql_cell_is_text(cell) && !cell->is_null;

        saved->cells[i] = (struct saved_cell){
            .value = cell->value,
            .text = copied ? arena_copy(&rows->arena, text).data : NULL,
            .length = cell->length,
            .is_null = cell->is_null,
        };
    }
    *rows->last_saved = saved;
    rows->last_saved = &saved->next;
}

static void load(struct mysql_rows *rows)
{
    const struct mysql_saved *saved = rows->saved;
    struct mysql_statement *statement = rows->statement;

    for (size_t i = 0; i < statement->ncells; i++) {
        struct mysql_cell *cell = &statement->cells[i];

        cell->value = saved->cells[i].value;
        cell->length = saved->cells[i].length;
        cell->is_null = saved->cells[i].is_null;
        if (saved->cells[i].text == NULL)
            continue;
        if (cell->capacity < cell->length || cell->buffer == NULL)
            mysql_cell_grow(cell, cell->length + 1, &statement->binds[i]);
        memcpy(cell->buffer, saved->cells[i].text, cell->length);
    }
    rows->saved = saved->next;
}

/* The current row's buffers are preserved, because the caller may still point
 * into them. */
void mysql_rows_buffer(struct db_session *session)
{
    struct mysql_rows *rows = session->streaming;
    struct mysql_statement *statement;
    struct mysql_cell *kept;
    bool more = true;
    size_t size;

    if (rows == NULL)
        return;
    statement = rows->statement;
    size = statement->ncells * sizeof(*kept);
    kept = mem_alloc(size);
    memcpy(kept, statement->cells, size);
    for (size_t i = 0; i < statement->ncells; i++) {
        statement->cells[i].buffer = NULL;
        statement->cells[i].capacity = 0;
        mysql_cell_bind(&statement->cells[i], &statement->binds[i]);
    }
    if (mysql_stmt_bind_result(statement->handle, statement->binds) != 0)
        rows->after = mysql_fault_statement(session, statement->handle,
                                            &rows->after_why);
    while (rows->after == STATUS_OK && more) {
        rows->after = fetch(rows, &more, &rows->after_why);
        if (rows->after == STATUS_OK && more)
            save(rows);
    }
    session->streaming = NULL;
    for (size_t i = 0; i < statement->ncells; i++)
        mem_free(statement->cells[i].buffer);
    memcpy(statement->cells, kept, size);
    mem_free(kept);
}

enum status mysql_rows_next(struct db_rows *rows, bool *more, struct diag *diag)
{
    struct mysql_rows *result = own(rows);
    enum status status;

    *more = false;
    if (result->ended ||
        (result->statement != NULL && result->statement->ncells == 0))
        return STATUS_OK;
    if (result->statement == NULL)
        return diag_set(diag, STATUS_PERMANENT,
                        "the result ended with its transaction");
    if (result->session->streaming == result) {
        status = fetch(result, more, diag);
    } else if (result->saved != NULL) {
        load(result);
        *more = true;
        return STATUS_OK;
    } else {
        status = result->after;
        if (status != STATUS_OK && diag != NULL)
            *diag = result->after_why;
    }
    result->ended = !*more;
    return status;
}

enum status mysql_rows_stop(struct db_rows *rows, struct diag *diag)
{
    struct mysql_rows *result = own(rows);

    if (result->session->streaming != result) {
        if (result->after != STATUS_OK)
            *diag = result->after_why;
        return result->after;
    }
    discard(result);
    return check_whole(result->session, diag);
}

void mysql_rows_close(struct db_rows *rows)
{
    end(own(rows));
    mem_free(rows);
}

size_t mysql_rows_columns(const struct db_rows *rows)
{
    const struct mysql_rows *mine = (const struct mysql_rows *)rows;

    return mine->statement != NULL ? mine->statement->ncells : 0;
}

const char *mysql_rows_column_name(const struct db_rows *rows, size_t column)
{
    const struct mysql_cell *cell = mysql_cell_of(rows, column);

    return cell != NULL ? cell->name : "";
}
