#include "driver/db/mysql/mysql_session.h"

#include "base/sizes.h"
#include "driver/db/driver_bulk.h"

/* The column that each `?` of the statement stands for, in order. */
struct placeholders {
    size_t *order;
    size_t count;
};

static void append_placeholder(struct driver_bulk_text *text, size_t column)
{
    struct placeholders *placeholders = text->arg;

    buffer_append_char(text->out, '?');
    placeholders->order[placeholders->count++] = column;
}

/* A decimal parameter needs a cast: it is sent as text, which the server would
 * add as a double. */
static void append_sum(struct driver_bulk_text *text, size_t column)
{
    const struct db_column *c = &text->table->columns[column];
    bool decimal = c->type == DB_DECIMAL || c->type == DB_TEXT;

    buffer_printf(text->out, "COALESCE(\"%s\", 0) + %s", c->name,
                  decimal ? "CAST(" : "");
    append_placeholder(text, column);
    if (decimal)
        buffer_append_string(text->out, " AS DECIMAL(65, 30))");
}

/*
 * ON DUPLICATE KEY UPDATE acts on whichever row violates any unique key. A row
 * with a different primary key must not change, so for such a row ~0 + 1
 * overflows and fails the statement.
 */
static void append_conflict(struct driver_bulk_text *text)
{
    const struct db_table *table = text->table;

    buffer_append_string(text->out, " ON DUPLICATE KEY UPDATE ");
    for (size_t i = 0; i < table->ncolumns; i++) {
        const char *t = table->name;
        const char *c = table->columns[i].name;

        if (i > 0)
            buffer_append_string(text->out, ", ");
        if (table->columns[i].role == DB_KEY)
            buffer_printf(text->out,
                          "\"%s\" = IF(~0 + (NOT (\"%s\".\"%s\" <=>"
                          " VALUES(\"%s\"))), \"%s\".\"%s\", NULL)",
                          c, t, c, c, t, c);
        else if (table->columns[i].role == DB_ADD)
            buffer_printf(text->out,
                          "\"%s\" = COALESCE(\"%s\".\"%s\", 0)"
                          " + VALUES(\"%s\")",
                          c, t, c, c);
        else
            buffer_printf(text->out, "\"%s\" = VALUES(\"%s\")", c, c);
    }
}

enum status mysql_bulk_text(struct db_session *session, enum db_bulk what,
                            const struct db_table *table, size_t *order,
                            size_t *norder, struct diag *diag)
{
    struct placeholders placeholders = {.order = order};
    struct driver_bulk_text text = {
        .out = &session->text,
        .table = table,
        .placeholder = append_placeholder,
        .conflict = append_conflict,
        .sum = append_sum,
        .arg = &placeholders,
    };
    enum status status = driver_bulk_build(&text, what, diag);

    *norder = placeholders.count;
    return status;
}

/* --- several rows in one statement ---------------------------------------- */

#define PLACEHOLDERS_MAX 8192
/* Size limit of a value in a join: the server types a text parameter in a
 * derived table as VARCHAR(16383). */
#define JOINED_BYTES_MAX 16000

static bool is_join(const struct db_queued *item)
{
    return item->what == DB_UPDATE || item->what == DB_DELETE;
}

size_t mysql_bulk_fit(const struct mysql_server *server,
                      const struct db_queued *item, const struct db_value *rows,
                      size_t nrows)
{
    size_t width = item->table->ncolumns;
    size_t size = SIZE(MYSQL_LISTED_ROWS);

    if (is_join(item) && !server->joins_values)
        return 1;
    for (size_t i = 0; is_join(item) && i < nrows * width; i++) {
        if (mysql_param_size(&rows[i]) > JOINED_BYTES_MAX)
            nrows = i / width;
    }
    /* Each row count needs its own prepared statement, so only five counts are
     * used. */
    while (size > 1 && (size > nrows || size * width > PLACEHOLDERS_MAX))
        size /= 4;
    return size;
}

/* Returns the parameter placeholder for a type. A UUID must have its column's
 * collation, or the server would not use the index. */
static const char *typed_placeholder(enum db_type declared, enum db_type actual)
{
    switch (actual == DB_NULL || declared == DB_UUID ? declared : actual) {
    case DB_INT64:
    case DB_BOOL:
        return "CAST(? AS SIGNED)";
    case DB_DOUBLE:
        return "CAST(? AS DOUBLE)";
    case DB_BYTES:
        return "CAST(? AS BINARY)";
    case DB_UUID:
        return "CAST(? AS CHAR(36) CHARSET ascii) COLLATE ascii_bin";
    default:
        return "?";
    }
}

static void append_rows(struct buffer *out, const struct db_queued *item,
                        const struct db_value *rows, size_t nrows)
{
    const struct db_table *table = item->table;
    struct buffer row = BUFFER_EMPTY;

    buffer_append_string(&row, is_join(item) ? "ROW" : "");
    for (size_t i = 0; i < table->ncolumns; i++) {
        enum db_type actual = DB_NULL;

        for (size_t k = 0; k < nrows && actual == DB_NULL; k++)
            actual = rows[k * table->ncolumns + i].type;
        buffer_append_char(&row, i > 0 ? ',' : '(');
        buffer_append_string(
            &row, is_join(item)
                      ? typed_placeholder(table->columns[i].type, actual)
                      : "?");
    }
    buffer_append_char(&row, ')');
    for (size_t i = 0; i < nrows; i++) {
        buffer_append_string(out, i > 0 ? "," : "VALUES ");
        buffer_append_text(out, buffer_text(&row));
    }
    buffer_free(&row);
}

/* Appends either the assignments or the conditions of a join. */
static void append_pairs(struct buffer *out, const struct db_table *table,
                         bool assign)
{
    const char *before = assign ? " SET" : " ON";

    for (size_t i = 0; i < table->ncolumns; i++) {
        if ((table->columns[i].role == DB_SET) != assign)
            continue;
        buffer_printf(out, "%s t.\"%s\" = n.column_%zu", before,
                      table->columns[i].name, i);
        before = assign ? "," : " AND";
    }
}

void mysql_bulk_rows_text(const struct db_queued *item,
                          const struct db_value *rows, size_t nrows,
                          struct buffer *out)
{
    const struct db_table *table = item->table;

    if (is_join(item)) {
        /* Avoid a table scan: even on a small table, it would wait for rows
         * that other workers have locked. */
        buffer_append_string(out, item->what == DB_UPDATE
                                      ? "UPDATE /*+ INDEX(t) */ ("
                                      : "DELETE /*+ INDEX(t) */ t FROM (");
        append_rows(out, item, rows, nrows);
        buffer_printf(out, ") AS n STRAIGHT_JOIN \"%s\" AS t", table->name);
        append_pairs(out, table, false);
        append_pairs(out, table, true);
        return;
    }
    buffer_printf(out, "INSERT INTO \"%s\" ", table->name);
    for (size_t i = 0; i < table->ncolumns; i++)
        buffer_printf(out, "%c\"%s\"", i > 0 ? ',' : '(',
                      table->columns[i].name);
    buffer_append_string(out, ") ");
    append_rows(out, item, rows, nrows);
    if (item->what != DB_INSERT)
        append_conflict(&(struct driver_bulk_text){.out = out, .table = table});
}
