/* Bulk statements and lookups. */
#include "driver/db/jdbc/jdbc_session.h"

#include "driver/db/driver_bulk.h"

#include <ctype.h>

#define LIST_MAX 65536 /* the items of an H2 array */

static void placeholder(struct driver_bulk_text *text, size_t column)
{
    buffer_printf(text->out, "?%zu", column + 1);
}

static void sum(struct driver_bulk_text *text, size_t column)
{
    buffer_printf(text->out, "COALESCE(\"%s\", 0) + COALESCE(?%zu, 0)",
                  text->table->columns[column].name, column + 1);
}

/* The engines store names in upper case. */
static enum status append(const struct db_table *table, enum db_bulk what,
                          struct buffer *out, struct diag *diag)
{
    struct buffer one = BUFFER_EMPTY;
    struct driver_bulk_text text = {
        .out = &one, .table = table, .placeholder = placeholder, .sum = sum};
    enum status status = driver_bulk_build(&text, what, diag);

    for (size_t i = 0; i < one.len; i++)
        buffer_append_char(out, (char)toupper(one.data[i]));
    buffer_append_char(out, ';');
    buffer_free(&one);
    return status;
}

/* With one writer at a time, an upsert can be an UPDATE and an INSERT. */
enum status jdbc_bulk_add(struct db_session *session,
                          const struct db_queued *item, struct diag *diag)
{
    bool upsert = item->what == DB_UPSERT || item->what == DB_MERGE;
    bool counted = item->what == DB_UPDATE || item->what == DB_DELETE;
    struct buffer text = BUFFER_EMPTY;
    enum status status = append(item->table, upsert ? DB_MERGE : item->what,
                                &text, diag);

    if (status == STATUS_OK && upsert)
        status = append(item->table, DB_INSERT, &text, diag);
    if (status == STATUS_OK)
        jdbc_link_statement(session, 'B',
                            &(struct db_sql){.text = buffer_text(&text),
                                             .origin = item->table->origin},
                            counted ? (int64_t)item->count : DB_ANY_ROWS,
                            item->values, item->count, item->table->ncolumns);
    buffer_free(&text);
    return status;
}

/* The key's place in the list is the last column. */
static void print_lookup(const struct db_table *table, struct buffer *out)
{
    const char *key = "";

    buffer_append_string(out, "SELECT ");
    for (size_t i = 0; i < table->ncolumns; i++) {
        if (table->columns[i].role == DB_KEY) {
            key = table->columns[i].name;
            continue;
        }
        buffer_append_string(out, "t.");
        jdbc_shape_name(table->columns[i].name, out);
        buffer_append_string(out, ", ");
    }
    buffer_append_string(out, "k.place FROM UNNEST(?1) WITH ORDINALITY AS k "
                              "(item, place) JOIN ");
    jdbc_shape_name(table->name, out);
    buffer_append_string(out, " AS t ON k.item = t.");
    jdbc_shape_name(key, out);
}

enum status jdbc_bulk_lookup(struct db_session *session,
                             const struct db_table *table,
                             const struct text *keys, size_t nkeys,
                             db_lookup_fn fn, void *arg, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    enum status status = driver_bulk_check_lookup(table, diag);

    if (status == STATUS_OK)
        status = driver_bulk_check_names(table, diag);
    if (status == STATUS_OK)
        print_lookup(table, &text);
    for (size_t at = 0; status == STATUS_OK && at < nkeys; at += LIST_MAX) {
        const struct db_value list = db_texts(
            keys + at, nkeys - at < LIST_MAX ? nkeys - at : LIST_MAX);
        struct db_rows *rows = NULL;
        bool more = true;

        status = jdbc_rows_query(session,
                                 &(struct db_sql){.text = buffer_text(&text)},
                                 &list, 1, &rows, diag);
        if (status != STATUS_OK)
            break;
        rows->hidden = 1;
        while (status == STATUS_OK &&
               (status = jdbc_rows_next(rows, &more, diag)) == STATUS_OK &&
               more)
            status = fn(
                arg,
                at + (size_t)jdbc_rows_int64(rows, table->ncolumns - 1) - 1,
                rows, diag);
        jdbc_rows_close(rows);
    }
    buffer_free(&text);
    return status;
}
