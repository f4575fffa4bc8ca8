#include "app/tables_files.h"

#include "app/declared_table.h"
#include "driver/db/sql_scan.h"
#include "script/value/sql_names.h"
#include "store/schema/table_definition.h"

struct tables_part {
    const struct declaration *declaration;
    struct text sql; /* a slice of its file */
};

struct tables_file {
    const struct declaration *declaration;
    struct table_statement *left; /* the statements that have not run */
    size_t count;
    bool is_split; /* otherwise the whole file is its only statement */
};

/* One attempt to run what is left of all files. */
struct pass {
    bool overtakes; /* a CREATE may run before an earlier one of its file */
    bool advanced;
    struct diag error; /* its status is OK until a statement fails */
    const struct declaration *failed;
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
    status = declared_table_script_in(files->db, &copy, diag);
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
             sql_names_has(files->waiting[i].sql, db_dialect(files->db),
                           arena_string(files->arena, s->indexed))))
            return true;
    return false;
}

static bool undoes_ddl(const struct tables_files *files)
{
    return (db_abilities(files->db) & DB_CAN_UNDO_DDL) != 0;
}

static void split(struct tables_files *files, struct tables_file *file)
{
    struct text rest = file->declaration->tables_sql;
    struct table_statement s;

    *file = (struct tables_file){file->declaration, NULL, 0, true};
    while (table_definition_statement(&rest, db_dialect(files->db), &s)) {
        file->left = arena_grow(files->arena, file->left, file->count,
                                sizeof(s));
        file->left[file->count++] = s;
    }
}

void tables_files_add(struct tables_files *files, const struct declaration *d)
{
    struct tables_file file = {d, arena_alloc(files->arena, sizeof(*file.left)),
                               1, false};

    *file.left = (struct table_statement){.sql = d->tables_sql};
    if (!undoes_ddl(files))
        split(files, &file);
    files->added = arena_grow(files->arena, files->added, files->nadded,
                              sizeof(file));
    files->added[files->nadded++] = file;
}

/* The rows are committed first, so that a failure cannot lose them. */
static enum status fill_early(struct tables_files *files, struct diag *diag)
{
    enum status status = tables_files_fill(files, diag);

    if (status == STATUS_OK)
        status = db_commit(files->db, NULL, diag);
    if (status != STATUS_OK)
        return status;
    files->committed = true;
    files->count = 0;
    return db_begin_schema(files->db, diag);
}

static enum status run_or_postpone(struct tables_files *files,
                                   const struct declaration *d,
                                   struct table_statement s, struct diag *diag)
{
    const struct tables_part part = {d, s.sql};
    struct text token;
    enum status status;

    if (undoes_ddl(files)) {
        status = db_savepoint(files->db, diag);
        if (status == STATUS_OK)
            status = run(files, part, diag);
        return status == STATUS_OK ? db_release(files->db, diag) : status;
    }
    if (!s.defines && sql_scan_next(&s.sql, db_dialect(files->db), &token)) {
        postpone(files, part);
        return STATUS_OK;
    }
    status = needs_rows(files, &s) ? fill_early(files, diag) : STATUS_OK;
    return status == STATUS_OK ? run(files, part, diag) : status;
}

static bool lacks_table(const struct diag *diag)
{
    return diag->constraint[0] != '\0';
}

/* Records the failure, and lets the transaction continue. A missing table is
 * often the result of another file's mistake, so that mistake is reported. */
static enum status set_aside(struct tables_files *files, struct pass *pass,
                             struct diag *diag)
{
    if (pass->error.status == STATUS_OK ||
        (lacks_table(&pass->error) && !lacks_table(diag))) {
        pass->error = *diag;
        pass->failed = files->failed;
    }
    files->failed = NULL;
    (void)db_take_malformed(files->db);
    if (undoes_ddl(files))
        return db_rollback_to(files->db, diag);
    db_rollback(files->db);
    return db_begin_schema(files->db, diag);
}

static enum status advance(struct tables_files *files, struct tables_file *file,
                           struct pass *pass, struct diag *diag)
{
    for (size_t i = 0; i < file->count;) {
        enum status status;
        bool overtaken;

        if (i > 0 && !file->left[i].defines) {
            i++;
            continue;
        }
        status = run_or_postpone(files, file->declaration, file->left[i], diag);
        if (status == STATUS_OK) {
            memmove(file->left + i, file->left + i + 1,
                    (--file->count - i) * sizeof(*file->left));
            pass->advanced = true;
            continue;
        }
        if (status != STATUS_CONFIG)
            return status;
        overtaken = pass->overtakes && lacks_table(diag);
        status = set_aside(files, pass, diag);
        if (status == STATUS_OK && !file->is_split) {
            split(files, file);
            pass->advanced = true;
        }
        if (status != STATUS_OK || !overtaken)
            return status;
        i++;
    }
    return STATUS_OK;
}

/* A file's own order changes only when nothing else can run, as for a view that
 * was added above its table. */
enum status tables_files_create(struct tables_files *files, struct diag *diag)
{
    struct pass pass = {.advanced = true};
    enum status status = STATUS_OK;

    do {
        pass = (struct pass){.overtakes = !pass.advanced};
        for (size_t i = 0; status == STATUS_OK && i < files->nadded; i++)
            status = advance(files, &files->added[i], &pass, diag);
    } while (status == STATUS_OK && pass.error.status != STATUS_OK &&
             (pass.advanced || !pass.overtakes));
    files->added = NULL;
    files->nadded = 0;
    if (status != STATUS_OK || pass.error.status == STATUS_OK)
        return status;
    files->failed = pass.failed;
    *diag = pass.error;
    return diag->status;
}
