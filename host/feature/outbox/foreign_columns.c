#include "feature/outbox/foreign_columns.h"

#include "sql_statements.h"

#include <strings.h>

#define SAMPLE_ROWS 1000

static enum status take_column(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct foreign_columns *columns = arg;
    struct arena *arena = columns->arena;
    const char *name = arena_string(arena, db_get_text(row, 1));
    const char *kind = arena_string(arena, db_get_text(row, 2));
    struct buffer quoted = BUFFER_EMPTY;

    (void)diag;
    columns->table = arena_string(arena, db_get_text(row, 0));
    buffer_printf(&quoted, "\"%s\"", name);
    for (size_t i = 0; i < columns->declared->ncolumns; i++) {
        if (strcasecmp(name, columns->declared->columns[i].name) != 0)
            continue;
        columns->found[i] = (struct found_column){
            .name = arena_string(arena, buffer_text(&quoted)),
            .content = arena_string(arena, db_get_text(row, 3)),
            .is_boolean = strcmp(kind, "boolean") == 0,
            .is_number = strcmp(kind, "number") == 0,
            .is_time = strcmp(kind, "time") == 0,
            .length = db_get_int64(row, 4),
            .nullable = db_get_int64(row, 5) != 0,
        };
        /* A payload of 16 bytes is not a UUID. */
        if (strcmp(kind, "packed uuid") == 0 &&
            strcmp(columns->declared->columns[i].role, "payload") == 0)
            columns->found[i].content = columns->found[i].name;
    }
    buffer_free(&quoted);
    return STATUS_OK;
}

enum status foreign_columns_read(const struct outbox *outbox,
                                 const struct foreign_outbox *declared,
                                 struct arena *arena,
                                 struct foreign_columns *out, struct diag *diag)
{
    const struct db_value params[] = {db_string(declared->schema),
                                      db_string(declared->table)};

    *out = (struct foreign_columns){.declared = declared, .arena = arena};
    out->found = arena_alloc_zero(arena,
                                  declared->ncolumns * sizeof(*out->found));
    return db_rows_each(outbox->db, DB_BIND_ALL(SQL_FOREIGN_COLUMNS, params),
                        take_column, out, diag);
}

bool foreign_columns_table_missing(const struct outbox *outbox,
                                   const struct foreign_outbox *declared)
{
    struct arena arena = {0};
    struct foreign_columns columns;
    struct diag diag;
    bool missing = foreign_columns_read(outbox, declared, &arena, &columns,
                                        &diag) == STATUS_OK &&
                   columns.table == NULL;

    arena_free(&arena);
    return missing;
}

const struct found_column *
foreign_columns_find(const struct foreign_columns *columns, const char *role)
{
    for (size_t i = 0; i < columns->declared->ncolumns; i++)
        if (strcmp(columns->declared->columns[i].role, role) == 0 &&
            columns->found[i].name != NULL)
            return &columns->found[i];
    return NULL;
}

/* Checks that the table uses the default status values, unless others are
 * declared. With unknown values, the table would always look empty. */
static enum status check_statuses(const struct foreign_columns *columns,
                                  struct db *db, struct diag *diag)
{
    const struct found_column *column = foreign_columns_find(columns, "status");
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    int64_t known;
    bool any;
    enum status status;

    if (column == NULL || columns->declared->statuses.declared)
        return STATUS_OK;
    buffer_printf(&text,
                  "SELECT max(CASE WHEN s IN ('pending', 'processing', "
                  "'published', 'parked', 'cancelled') THEN 1 ELSE 0 END) "
                  "FROM (SELECT %s AS s FROM %s AS t LIMIT %d) AS sampled",
                  column->content, columns->table, SAMPLE_ROWS);
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    status = db_query_int64(db, DB_BIND(&sql), &known, &any, diag);
    buffer_free(&text);
    if (status == STATUS_OK &&
        ((any && known == 0) || column->is_number || column->is_boolean))
        return diag_set(diag, STATUS_CONFIG,
                        "the column %s does not use the default status values; "
                        "declare them, for example statuses = { pending = "
                        "\"NEW\", published = \"SENT\" }",
                        column->name);
    return status;
}

enum status foreign_columns_check(const struct foreign_columns *columns,
                                  struct db *db, struct diag *diag)
{
    const struct foreign_outbox *declared = columns->declared;
    const struct found_column *payload = foreign_columns_find(columns,
                                                              "payload");
    const struct found_column *sent = foreign_columns_find(columns,
                                                           "published_at");

    if (columns->table == NULL)
        return diag_set(diag, STATUS_CONFIG,
                        "the table %s was not found; check its schema, its "
                        "capitalization and the host's privileges",
                        declared->table);
    for (size_t i = 0; i < declared->ncolumns; i++)
        if (columns->found[i].name == NULL && declared->columns[i].required)
            return diag_set(diag, STATUS_CONFIG,
                            "the table %s has no column %s; check `layout`, "
                            "or give the column's name in `columns`",
                            declared->table, declared->columns[i].name);
    if (payload != NULL && payload->is_number)
        return diag_set(diag, STATUS_CONFIG,
                        "the column %s holds numbers or large object ids; a "
                        "payload must be JSON, text or bytes",
                        payload->name);
    if (sent != NULL && sent->is_number && declared->sent_as == NULL)
        return diag_set(diag, STATUS_CONFIG,
                        "the column %s is numeric; set sent_as to \"seconds\", "
                        "\"milliseconds\" or \"flag\"",
                        sent->name);
    return check_statuses(columns, db, diag);
}
