#include "driver/db/db_core.h"

#include "base/buffer.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

enum status db_query(struct db *db, struct db_statement statement,
                     struct db_rows **rows, struct diag *diag)
{
    const struct db_sql *sql = db_resolve(db, statement);
    enum status status;

    *rows = NULL;
    diag = db_core_diag(db, diag);
    if (!db->in_transaction && db->queue.count == 0 &&
        db->driver->announced != NULL && db_core_ready(db, diag) == STATUS_OK)
        *rows = db->driver->announced(db->session, sql, statement.params,
                                      statement.nparams);
    if (*rows != NULL) {
        (*rows)->db = db;
        return STATUS_OK;
    }
    status = db_core_run(db, sql, statement.params, statement.nparams, rows,
                         NULL, diag);
    db->query_origin = sql->origin;
    db->unread = true;
    if (status == STATUS_OK)
        (*rows)->db = db;
    return status;
}

void db_announce(struct db *db, struct db_statement statement)
{
    if (db->driver->announce != NULL && db->in_transaction && !db->doomed)
        db->driver->announce(db->session, db_resolve(db, statement),
                             statement.params, statement.nparams);
}

void db_withdraw(struct db *db)
{
    assert(!db->in_transaction);
    (void)!db_core_clear(db, NULL);
    if (db->driver->withdraw != NULL)
        db->driver->withdraw(db->session);
}

/* Buffer size for a cell's value in a message: truncated and printable. */
#define CELL_SIZE 64

static void describe_cell(struct db_rows *rows, size_t column, char *out)
{
    switch (rows->driver->column_type(rows, column)) {
    case DB_NULL:
        snprintf(out, CELL_SIZE, "NULL");
        return;
    case DB_INT64:
        snprintf(out, CELL_SIZE, "%" PRId64,
                 rows->driver->get_int64(rows, column));
        return;
    case DB_TEXT: {
        char clean[CELL_SIZE - 2];

        text_clean(rows->driver->get_text(rows, column), clean, sizeof(clean));
        snprintf(out, CELL_SIZE, "'%s'", clean);
        return;
    }
    default:
        snprintf(out, CELL_SIZE, "something else");
    }
}

/* Leading columns shown in an error, so that the user can find the row. */
#define COLUMNS_NAMED 3

static void describe_row(struct db_rows *rows, struct buffer *out)
{
    size_t count = rows->driver->columns(rows) - rows->hidden;
    size_t named = 0;
    char cell[CELL_SIZE];

    for (size_t i = 0; i < count && named < COLUMNS_NAMED; i++) {
        if (i == rows->mismatch_column)
            continue;
        describe_cell(rows, i, cell);
        buffer_printf(out, "%s%s = %s",
                      named++ == 0 ? ", in the row of " : ", ",
                      rows->driver->column_name(rows, i), cell);
    }
}

/* Describes the current row, which may have been edited by hand. */
enum status db_rows_mismatch_error(struct db_rows *rows, struct diag *diag)
{
    struct buffer row = BUFFER_EMPTY;
    char cell[CELL_SIZE];
    enum status status;

    describe_cell(rows, rows->mismatch_column, cell);
    buffer_append_string(&row, "");
    describe_row(rows, &row);
    status = diag_set(diag, STATUS_PERMANENT,
                      "column \"%s\" of the result holds %s and not %s%s",
                      rows->driver->column_name(rows, rows->mismatch_column),
                      cell, rows->mismatch_wanted, row.data);
    buffer_free(&row);
    return status;
}

/* A query may do its work while its rows are read. A script's result is timed
 * as a whole, because a reading of the clock per row would cost too much. The
 * host may run Lua between its rows, so only its first row is timed. */
static void begin_reading(struct db *db)
{
    if (!db->unread || db->reading)
        return;
    db->unread = false;
    db->reading = true;
    db->before_reading = db_meter_begin(db);
}

static void end_reading(struct db *db, enum status status,
                        const struct diag *diag)
{
    if (db->reading)
        db_meter_end(db, db->before_reading, status, diag);
    db->reading = false;
}

enum status db_next(struct db_rows *rows, bool *more, struct diag *diag)
{
    struct db *db = rows->db;
    enum status status;

    *more = false;
    diag = db_core_diag(db, diag);
    if (rows->mismatch) {
        status = db_rows_mismatch_error(rows, diag);
        rows->mismatch = false;
        return db_core_record_status(db, status, diag);
    }
    status = db_core_ready(db, diag);
    if (status != STATUS_OK)
        return status;
    begin_reading(db);
    status = rows->driver->next(rows, more, diag);
    if (status != STATUS_OK || db->query_origin == DB_HOST)
        end_reading(db, status, diag);
    db_core_blame(db->query_origin, status, diag);
    return status == STATUS_OK ? STATUS_OK
                               : db_core_record_status(db, status, diag);
}

enum status db_rows_stop(struct db_rows *rows, struct diag *diag)
{
    if (rows->driver->rows_stop == NULL)
        return STATUS_OK;
    diag = db_core_diag(rows->db, diag);
    return db_core_record_status(rows->db, rows->driver->rows_stop(rows, diag),
                                 diag);
}

void db_rows_close(struct db_rows *rows)
{
    if (rows == NULL)
        return;
    /* The caller did not call db_next after a failed read. Fail the
     * transaction, so that it cannot commit a zero that was never in the
     * database. */
    if (rows->mismatch)
        (void)db_core_record_status(
            rows->db, db_rows_mismatch_error(rows, &rows->db->unseen),
            &rows->db->unseen);
    end_reading(rows->db, STATUS_OK, NULL);
    rows->driver->rows_close(rows);
}

enum status db_rows_each(struct db *db, struct db_statement statement,
                         db_row_fn fn, void *arg, struct diag *diag)
{
    struct db_rows *rows;
    bool more = true;
    enum status status = db_query(db, statement, &rows, diag);

    if (status != STATUS_OK)
        return status;
    while (status == STATUS_OK && more) {
        status = db_next(rows, &more, diag);
        if (status == STATUS_OK && more)
            status = fn(arg, rows, diag);
    }
    db_rows_close(rows);
    return status;
}

enum status db_rows_deliver(struct db_rows *rows,
                            const struct db_reader *reader, struct diag *diag)
{
    enum status status = STATUS_OK;

    rows->db = reader->db;
    for (bool more = true; status == STATUS_OK && more;) {
        status = rows->driver->next(rows, &more, diag);
        if (status == STATUS_OK && more)
            status = reader->fn(reader->arg, rows, diag);
        if (status == STATUS_OK && rows->mismatch)
            status = db_rows_mismatch_error(rows, diag);
    }
    return status;
}

size_t db_columns(const struct db_rows *rows)
{
    return rows->driver->columns(rows) - rows->hidden;
}

const char *db_column_name(const struct db_rows *rows, size_t column)
{
    return rows->driver->column_name(rows, column);
}

enum db_type db_column_type(const struct db_rows *rows, size_t column)
{
    return rows->driver->column_type(rows, column);
}

bool db_is_null(const struct db_rows *rows, size_t column)
{
    return rows->driver->column_type(rows, column) == DB_NULL;
}

int64_t db_get_int64(struct db_rows *rows, size_t column)
{
    return rows->driver->get_int64(rows, column);
}

double db_get_double(struct db_rows *rows, size_t column)
{
    return rows->driver->get_double(rows, column);
}

bool db_get_bool(struct db_rows *rows, size_t column)
{
    return rows->driver->get_bool(rows, column);
}

struct text db_get_text(struct db_rows *rows, size_t column)
{
    return rows->driver->get_text(rows, column);
}

int64_t db_get_timestamp(struct db_rows *rows, size_t column)
{
    return rows->driver->get_timestamp(rows, column);
}

struct uuid db_get_uuid(struct db_rows *rows, size_t column)
{
    return rows->driver->get_uuid(rows, column);
}

enum status db_query_int64(struct db *db, struct db_statement statement,
                           int64_t *value, bool *found, struct diag *diag)
{
    struct db_rows *rows;
    enum status status;
    bool more;

    *value = 0;
    *found = false;
    status = db_query(db, statement, &rows, diag);
    if (status != STATUS_OK)
        return status;
    status = db_next(rows, &more, diag);
    if (status == STATUS_OK && more && !db_is_null(rows, 0)) {
        *value = db_get_int64(rows, 0);
        *found = true;
    }
    /* This db_next reports a value of the wrong type, or an error after the
     * row. */
    if (status == STATUS_OK && more)
        status = db_next(rows, &more, diag);
    db_rows_close(rows);
    return status;
}
