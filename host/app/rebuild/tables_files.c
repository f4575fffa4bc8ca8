#include "app/rebuild/tables_files.h"

#include "app/declared_table.h"
#include "driver/db/sql_scan.h"
#include "script/value/sql_names.h"
#include "store/schema/table_definition.h"

struct tables_part {
    const struct declaration *declaration;
    struct text sql; /* a slice of its file */
};

static enum status run(struct tables_files *files, struct tables_part part,
                       struct diag *diag)
{
    struct declaration copy = *part.declaration;
    struct buffer sql = BUFFER_EMPTY;
    enum status status;

    /* An error names the line in the file. */
    for (const char *c = copy.tables_sql.data; c < part.sql.data; c++)
        if (*c == '\n')
            buffer_append_char(&sql, '\n');
    buffer_append_text(&sql, part.sql);
    copy.tables_sql = buffer_text(&sql);
    status = declared_table_script(files->app, &copy, diag);
    if (status != STATUS_OK)
        files->failed = part.declaration;
    buffer_free(&sql);
    return status;
}

enum status tables_files_fill(struct tables_files *files, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < files->count; i++)
        status = run(files, files->waiting[i], diag);
    return status;
}

static void postpone(struct tables_files *files, struct tables_part part)
{
    struct tables_part *last = files->count > 0
                                   ? &files->waiting[files->count - 1]
                                   : NULL;

    if (last != NULL && last->declaration == part.declaration &&
        text_end(last->sql) == part.sql.data) {
        last->sql.len += part.sql.len;
        return;
    }
    files->waiting = arena_grow(files->arena, files->waiting, files->count,
                                sizeof(part));
    files->waiting[files->count++] = part;
}

static bool needs_rows(const struct tables_files *files,
                       const struct table_statement *s)
{
    for (size_t i = 0; i < files->count; i++)
        if (s->reads ||
            (s->indexed.len > 0 &&
             sql_names_has(files->waiting[i].sql, db_dialect(files->app->db),
                           arena_string(files->arena, s->indexed))))
            return true;
    return false;
}

enum status tables_files_create(struct tables_files *files,
                                const struct declaration *d, struct diag *diag)
{
    const char *dialect = db_dialect(files->app->db);
    struct text rest = d->tables_sql;
    struct table_statement s;
    enum status status = STATUS_OK;

    if ((db_abilities(files->app->db) & DB_CAN_UNDO_DDL) != 0)
        return run(files, (struct tables_part){d, rest}, diag);
    while (status == STATUS_OK &&
           table_definition_statement(&rest, dialect, &s)) {
        const struct tables_part part = {d, s.sql};
        struct text token;

        if (!s.defines && sql_scan_next(&s.sql, dialect, &token)) {
            postpone(files, part);
            continue;
        }
        if (needs_rows(files, &s)) {
            status = tables_files_fill(files, diag);
            files->committed |= status == STATUS_OK;
            files->count = 0;
        }
        if (status == STATUS_OK)
            status = run(files, part, diag);
    }
    return status;
}
