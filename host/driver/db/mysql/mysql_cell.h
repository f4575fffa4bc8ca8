/*
 * MySQL cell -- the buffer into which the client library puts one result
 * column. Cells stay with their statement between executions.
 */
#ifndef HOST_DRIVER_DB_MYSQL_MYSQL_CELL_H
#define HOST_DRIVER_DB_MYSQL_MYSQL_CELL_H

#include "driver/db/mysql/mysql_session.h"

#include "base/clock.h"

struct mysql_cell {
    enum enum_field_types type; /* as the server sent it */
    bool is_unsigned;
    bool binary;  /* bytes, not text */
    bool decimal; /* a number sent as text */
    char *name;
    union mysql_number {
        int64_t integer;
        double number;
        MYSQL_TIME time;
    } value;
    char *buffer; /* for text values */
    size_t capacity;
    unsigned long length;
    my_bool is_null;
    my_bool error;
    char shown[CLOCK_TEXT_SIZE]; /* a non-text value formatted for the caller */
};

/** Returns NULL for a missing column or a result that has ended. */
struct mysql_cell *mysql_cell_of(const struct db_rows *rows, size_t column);

bool mysql_cell_is_integer(const struct mysql_cell *cell);
bool mysql_cell_is_double(const struct mysql_cell *cell);
bool mysql_cell_is_time(const struct mysql_cell *cell);
/** Whether the cell's value is in `buffer`: text, bytes, or a number as
 * text. */
bool mysql_cell_is_text(const struct mysql_cell *cell);

/** Creates the cells for the statement's result if needed, and binds them. */
enum status mysql_cell_bind_result(struct db_session *session,
                                   struct mysql_statement *statement,
                                   struct diag *diag) MUST_CHECK;
/** Replaces the statement's cells with a single cell that holds `value`. */
void mysql_cell_set_integer(struct mysql_statement *statement, int64_t value);
/** Fills the library's description of a cell. It takes effect when the result
 * is bound again. */
void mysql_cell_bind(struct mysql_cell *cell, MYSQL_BIND *bind);
/** Enlarges a text cell's buffer, keeping its content. */
void mysql_cell_grow(struct mysql_cell *cell, size_t capacity,
                     MYSQL_BIND *bind);
/** Frees large buffers when their result ends. */
void mysql_cell_shrink(struct mysql_statement *statement);
void mysql_cell_free_all(struct mysql_statement *statement);

#endif
