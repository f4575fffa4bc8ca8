#include "driver/db/scratch_sql.h"

#include "driver/db/catalog.h"

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct scratch_rows *rows = arg;
    struct arena *arena = &rows->arena;

    (void)diag;
    rows->items = arena_grow(arena, rows->items, rows->count,
                             sizeof(*rows->items));
    rows->items[rows->count++] = (struct scratch_row){
        arena_string(arena, db_get_text(row, 0)),
        db_columns(row) > 1 ? arena_string(arena, db_get_text(row, 1)) : ""};
    return STATUS_OK;
}

enum status scratch_sql_list(struct db *db, struct db_statement statement,
                             struct scratch_rows *rows, struct diag *diag)
{
    struct db_sql sql;

    arena_reset(&rows->arena);
    rows->items = NULL;
    rows->count = 0;
    if (statement.sql == NULL) {
        const struct text text = catalog_raw(db_dialect(db), statement.name);

        if (text.data == NULL)
            return STATUS_OK;
        sql = db_sql_make(text, DB_HOST);
        statement.sql = &sql;
    }
    return db_rows_each(db, statement, take_row, rows, diag);
}

enum status scratch_sql_run(struct db *db, struct text script,
                            struct diag *diag)
{
    enum status status;

    if (script.len == 0)
        return STATUS_OK;
    status = db_begin_schema(db, diag);
    if (status == STATUS_OK)
        status = db_script(db, script, DB_HOST, diag);
    return db_end(db, status, diag);
}
