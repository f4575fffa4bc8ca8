#include "driver/db/driver_shape.h"

#include "base/clock.h"
#include "driver/db/driver_bulk.h"

#include <inttypes.h>
#include <stdio.h>

enum status driver_shape_check_names(const struct db_shape *shape,
                                     struct diag *diag)
{
    enum status status = driver_bulk_check_name(shape->name, diag);

    for (size_t i = 0; status == STATUS_OK && i < shape->ncolumns; i++)
        status = driver_bulk_check_name(shape->columns[i].name, diag);
    return status;
}

void driver_shape_print_key(const struct db_shape *shape, char quote,
                            struct buffer *out)
{
    bool first = true;

    for (size_t i = 0; i < shape->ncolumns; i++) {
        if (!shape->columns[i].primary)
            continue;
        buffer_printf(out, "%s%c%s%c", first ? ",\n    PRIMARY KEY (" : ", ",
                      quote, shape->columns[i].name, quote);
        first = false;
    }
    if (!first)
        buffer_append_char(out, ')');
}

enum status driver_shape_create(
    struct db_session *session, const struct db_shape *shape,
    void (*print)(const struct db_session *session,
                  const struct db_shape *shape, struct buffer *out),
    enum status (*script)(struct db_session *session, struct text script,
                          enum db_origin origin, struct diag *diag),
    struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    enum status status;

    print(session, shape, &text);
    status = script(session, buffer_text(&text), DB_HOST, diag);
    buffer_free(&text);
    if (status != STATUS_OK)
        (void)diag_wrap(diag, "table %s", shape->name);
    return status;
}

enum status driver_shape_complete(const struct db_driver *driver,
                                  driver_shape_index_fn print_index,
                                  struct db_session *session,
                                  const struct db_shape *shape,
                                  struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct buffer text = BUFFER_EMPTY;
    struct db_shape actual;
    bool exists;
    enum status status = driver->describe_table(session, shape->name, &arena,
                                                &actual, &exists, diag);

    for (size_t i = 0; status == STATUS_OK && i < shape->ncolumns; i++) {
        const struct db_shape_column *column = &shape->columns[i];
        const struct db_shape_column *found = db_shape_find(&actual,
                                                            column->name);
        char name[80];

        if (found == NULL || column->primary ||
            !(column->indexed || column->unique) ||
            (column->unique ? found->unique : found->indexed))
            continue;
        /* The index name includes the time, because a renamed copy of this
         * table could still own a fixed name. */
        (void)snprintf(name, sizeof(name), "idx_%.32s_%" PRIx64 "_%zu",
                       shape->name, (uint64_t)clock_now(NULL), i);
        print_index(name, shape->name, column, &text);
    }
    if (text.len > 0)
        status = driver->script(session, buffer_text(&text), DB_HOST, diag);
    buffer_free(&text);
    arena_free(&arena);
    return status;
}

void driver_shape_print_steps(const struct db_driver *driver, const char *table,
                              const struct db_column_change *change,
                              struct buffer *out)
{
    if (change->drop_index != NULL)
        buffer_printf(out, "DROP INDEX IF EXISTS \"%s\";\n",
                      change->drop_index);
    if (!change->clear || change->retype)
        return;
    buffer_append_string(out, "UPDATE ");
    driver->print_name(table, out);
    buffer_append_string(out, " SET ");
    driver->print_name(change->column.name, out);
    buffer_append_string(out, " = NULL;\n");
}

enum status driver_shape_add_indexes(const struct db_driver *driver,
                                     driver_shape_index_fn print_index,
                                     struct db_session *session,
                                     const struct db_alteration *alteration,
                                     struct diag *diag)
{
    const char *table = alteration->actual->name;
    struct buffer text = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < alteration->count; i++) {
        const struct db_column_change *change = &alteration->changes[i];

        if (change->add_index == NULL)
            continue;
        buffer_clear(&text);
        print_index(change->add_index, table, &change->column, &text);
        status = driver->script(session, buffer_text(&text), DB_HOST, diag);
        if (status == STATUS_OK)
            status = driver_shape_complete(
                driver, print_index, session,
                &(struct db_shape){table, &change->column, 1}, diag);
    }
    buffer_free(&text);
    return status;
}

/* --- from a table to a shape ---------------------------------------------- */

static enum status open_query(const struct driver_shape *shape,
                              const char *query, struct db_rows **rows,
                              struct diag *diag)
{
    struct db_sql sql = db_sql_make(text_of(query), DB_HOST);
    struct db_value param = db_text_value(shape->table);

    return shape->query(shape->session, &sql, &param, 1, rows, diag);
}

enum status driver_shape_columns(struct driver_shape *shape, const char *query,
                                 driver_shape_column_fn take, struct diag *diag)
{
    struct db_rows *rows;
    bool more;
    enum status status = open_query(shape, query, &rows, diag);

    if (status != STATUS_OK)
        return status;
    while ((status = rows->driver->next(rows, &more, diag)) == STATUS_OK &&
           more) {
        shape->columns = arena_grow(shape->arena, shape->columns, shape->count,
                                    sizeof(*shape->columns));
        take(rows, shape->arena, &shape->columns[shape->count++]);
    }
    rows->driver->rows_close(rows);
    return status;
}

enum status driver_shape_indexes(struct driver_shape *shape, const char *query,
                                 struct diag *diag)
{
    struct db_rows *rows;
    bool more;
    enum status status = open_query(shape, query, &rows, diag);

    if (status != STATUS_OK)
        return status;
    while ((status = rows->driver->next(rows, &more, diag)) == STATUS_OK &&
           more) {
        struct text indexed = rows->driver->get_text(rows, 0);
        bool unique = rows->driver->get_bool(rows, 1);

        for (size_t i = 0; i < shape->count; i++) {
            struct db_shape_column *column = &shape->columns[i];

            if (!text_equal(text_of(column->name), indexed))
                continue;
            column->indexed = true;
            column->unique = column->unique || unique;
        }
    }
    rows->driver->rows_close(rows);
    return status;
}
