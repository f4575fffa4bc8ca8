/* Results of queries. */
#include "driver/db/jdbc/jdbc_session.h"

#include "base/memory.h"

#include <stdlib.h>

struct jdbc_rows {
    struct db_rows base;
    struct db_session *session; /* NULL after the end of the answer */
    struct arena arena;         /* the names, the cells and the failure */
    struct arena row;           /* the texts of the current row */
    const char **names;
    struct db_value *cells;
    size_t ncolumns;
    struct buffer data; /* the encoded rows from `at` on are unread */
    size_t at;
    struct diag *failure; /* ended the answer; NULL if there was none */
};

static void take_names(struct jdbc_rows *self, struct text rest)
{
    struct db_value name;

    while (jdbc_wire_take(&rest, &name) && name.type == DB_TEXT) {
        self->names = arena_grow(&self->arena, self->names, self->ncolumns,
                                 sizeof(*self->names));
        self->names[self->ncolumns++] = arena_string(&self->arena,
                                                     name.as.text);
    }
    self->cells = arena_alloc_zero(&self->arena,
                                   (self->ncolumns + 1) * sizeof(*self->cells));
}

static void read_frame(struct jdbc_rows *self)
{
    struct db_session *session = self->session;
    struct diag diag;
    char letter = 0;

    if (jdbc_link_receive(session, &letter, &diag) != STATUS_OK) {
        self->failure = arena_alloc(&self->arena, sizeof(diag));
        *self->failure = diag;
    } else if (letter == 'H') {
        take_names(self, buffer_text(&session->frame));
        return;
    } else if (letter == 'R') {
        buffer_append_text(&self->data, buffer_text(&session->frame));
        return;
    }
    session->streaming = NULL;
    self->session = NULL;
}

void jdbc_rows_detach(struct db_session *session)
{
    struct jdbc_rows *rows = session->streaming;

    while (rows != NULL && rows->session != NULL)
        read_frame(rows);
}

static enum status report(const struct jdbc_rows *self, struct diag *diag)
{
    if (self->failure == NULL)
        return STATUS_OK;
    if (diag != NULL)
        *diag = *self->failure;
    return self->failure->status;
}

enum status jdbc_rows_query(struct db_session *session,
                            const struct db_sql *sql,
                            const struct db_value *params, size_t nparams,
                            struct db_rows **rows, struct diag *diag)
{
    struct jdbc_rows *self;
    enum status status;

    jdbc_link_statement(session, 'Q', sql, DB_ANY_ROWS, params, 1, nparams);
    status = jdbc_link_send(session, diag);
    if (status != STATUS_OK)
        return status;
    self = mem_alloc(sizeof(*self));
    self->base.driver = &db_jdbc_driver;
    self->session = session;
    session->streaming = self;
    read_frame(self);
    /* A script may stop reading at its memory limit. */
    if (!sql->large && sql->origin < DB_SCRIPT)
        jdbc_rows_detach(session);
    status = report(self, diag);
    if (status == STATUS_OK)
        *rows = &self->base;
    else
        jdbc_rows_close(&self->base);
    return status;
}

enum status jdbc_rows_next(struct db_rows *rows, bool *more, struct diag *diag)
{
    struct jdbc_rows *self = (struct jdbc_rows *)rows;
    struct text rest;

    while (self->at == self->data.len && self->session != NULL) {
        buffer_clear(&self->data);
        self->at = 0;
        read_frame(self);
    }
    *more = self->at < self->data.len && self->ncolumns > 0;
    if (!*more)
        return report(self, diag);
    arena_reset(&self->row);
    rest = (struct text){self->data.data + self->at, self->data.len - self->at};
    for (size_t i = 0; i < self->ncolumns; i++) {
        struct db_value *cell = &self->cells[i];

        if (!jdbc_wire_take(&rest, cell))
            return diag_set(diag, STATUS_LOST,
                            "the JDBC bridge sent an invalid row");
        /* The copy ends with a NUL, and stays in place when `data` grows. */
        if (cell->type >= DB_TEXT && cell->type <= DB_DECIMAL)
            cell->as.text = arena_copy(&self->row, cell->as.text);
    }
    self->at = self->data.len - rest.len;
    return STATUS_OK;
}

void jdbc_rows_close(struct db_rows *rows)
{
    struct jdbc_rows *self = (struct jdbc_rows *)rows;

    while (self->session != NULL) {
        buffer_clear(&self->data);
        read_frame(self);
    }
    buffer_free(&self->data);
    arena_free(&self->row);
    arena_free(&self->arena);
    mem_free(self);
}

size_t jdbc_rows_columns(const struct db_rows *rows)
{
    return ((const struct jdbc_rows *)rows)->ncolumns;
}

const char *jdbc_rows_name(const struct db_rows *rows, size_t column)
{
    return ((const struct jdbc_rows *)rows)->names[column];
}

static const struct db_value *cell_of(const struct db_rows *rows, size_t column)
{
    return &((const struct jdbc_rows *)rows)->cells[column];
}

enum db_type jdbc_rows_type(const struct db_rows *rows, size_t column)
{
    return cell_of(rows, column)->type;
}

int64_t jdbc_rows_int64(struct db_rows *rows, size_t column)
{
    const struct db_value *cell = cell_of(rows, column);

    if (cell->type == DB_INT64)
        return cell->as.integer;
    if (cell->type == DB_BOOL)
        return cell->as.boolean;
    db_rows_mismatch(rows, column, "an integer");
    return 0;
}

double jdbc_rows_double(struct db_rows *rows, size_t column)
{
    const struct db_value *cell = cell_of(rows, column);

    if (cell->type == DB_DOUBLE)
        return cell->as.number;
    if (cell->type == DB_INT64)
        return (double)cell->as.integer;
    if (cell->type == DB_DECIMAL)
        return strtod(cell->as.text.data, NULL);
    db_rows_mismatch(rows, column, "a number");
    return 0;
}

bool jdbc_rows_bool(struct db_rows *rows, size_t column)
{
    const struct db_value *cell = cell_of(rows, column);

    if (cell->type == DB_BOOL)
        return cell->as.boolean;
    if (cell->type == DB_INT64 && (uint64_t)cell->as.integer <= 1)
        return cell->as.integer == 1;
    db_rows_mismatch(rows, column, "a boolean");
    return false;
}

struct text jdbc_rows_text(struct db_rows *rows, size_t column)
{
    const struct db_value *cell = cell_of(rows, column);

    if (cell->type >= DB_TEXT && cell->type <= DB_DECIMAL)
        return cell->as.text;
    if (cell->type != DB_NULL)
        db_rows_mismatch(rows, column, "text");
    return TEXT_NONE;
}

int64_t jdbc_rows_timestamp(struct db_rows *rows, size_t column)
{
    const struct db_value *cell = cell_of(rows, column);

    if (cell->type == DB_TIMESTAMP)
        return cell->as.integer;
    db_rows_mismatch(rows, column, "a time");
    return 0;
}

struct uuid jdbc_rows_uuid(struct db_rows *rows, size_t column)
{
    const struct db_value *cell = cell_of(rows, column);
    struct uuid id = {{0}};

    if (cell->type != DB_TEXT || !uuid_parse(cell->as.text, &id))
        db_rows_mismatch(rows, column, "a UUID");
    return id;
}
