#include "store/schema/generated_ddl.h"

static enum status take_line(void *arg, struct db_rows *row, struct diag *diag)
{
    struct generated_ddl *ddl = arg;

    (void)diag;
    ddl->lines = arena_grow(&ddl->arena, ddl->lines, ddl->count,
                            sizeof(*ddl->lines));
    ddl->lines[ddl->count++] = arena_string(&ddl->arena, db_get_text(row, 0));
    return STATUS_OK;
}

enum status generated_ddl_read(struct db *db, struct db_statement statement,
                               struct generated_ddl *ddl, struct diag *diag)
{
    return db_rows_each(db, statement, take_line, ddl, diag);
}

enum status generated_ddl_run(struct db *db, struct db_statement statement,
                              struct diag *diag)
{
    struct generated_ddl ddl = {.count = 0};
    enum status status = generated_ddl_read(db, statement, &ddl, diag);

    for (size_t i = 0; status == STATUS_OK && i < ddl.count; i++) {
        const char *line = ddl.lines[i];

        status = db_script(db, text_of(line), DB_HOST, diag);
        if (status != STATUS_PERMANENT && status != STATUS_UNIQUE)
            continue;
        diag->status = STATUS_REFUSED;
        status = diag_wrap(diag, "`%.*s` fails", (int)strcspn(line, "\n"),
                           line);
    }
    arena_free(&ddl.arena);
    return status;
}
