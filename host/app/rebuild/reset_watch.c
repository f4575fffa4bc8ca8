#include "app/rebuild/reset_watch.h"

#include "driver/db/shape.h"
#include "script/value/sql_names.h"

/* A `reset` that names a table may keep rows on purpose: those of another
 * writer, or counters that it sets to zero. */
static bool is_reset(const struct reset_watch *w, const char *table)
{
    for (size_t i = 0; i < w->nstatements; i++)
        if (sql_names_has(w->statements[i], db_dialect(w->db), table))
            return true;
    return false;
}

static void note(struct reset_watch *w, struct text statement,
                 struct text table)
{
    if (!w->has_reset) {
        w->statements = arena_grow(w->arena, w->statements, w->nstatements,
                                   sizeof(*w->statements));
        w->statements[w->nstatements++] = arena_copy(w->arena, statement);
        return;
    }
    for (size_t i = 0; table.data != NULL && i < w->nwritten; i++)
        if (text_equal(text_of(w->written[i]), table))
            return;
    if (table.data == NULL)
        return;
    w->written = arena_grow(w->arena, w->written, w->nwritten,
                            sizeof(*w->written));
    w->written[w->nwritten++] = arena_string(w->arena, table);
}

static enum status see_statement(void *arg, struct text statement,
                                 struct diag *diag)
{
    struct reset_watch *w = arg;

    (void)diag;
    note(w, statement, sql_names_written(statement, db_dialect(w->db)));
    return STATUS_OK;
}

static void see_upsert(void *arg, const char *table)
{
    note(arg, text_of(table), text_of(table));
}

struct sql_filter reset_watch_filter(struct reset_watch *watch)
{
    return (struct sql_filter){
        .guard = see_statement, .upserts = see_upsert, .guard_arg = watch};
}

/* A table that cannot be read proves nothing. */
static enum status has_rows(struct db *db, const char *table, bool *found,
                            struct diag *diag)
{
    const int depth = db_savepoints(db);
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    int64_t one;
    enum status status = db_savepoint(db, diag);

    buffer_append_string(&text, "SELECT 1 FROM ");
    db_print_name(db, table, &text);
    buffer_append_string(&text, " LIMIT 1");
    sql = db_sql_make(buffer_text(&text), DB_SCRIPT_READ);
    if (status == STATUS_OK)
        status = db_query_int64(db, DB_BIND(&sql), &one, found, diag);
    buffer_free(&text);
    *found &= status == STATUS_OK;
    return status == STATUS_OK || status == STATUS_PERMANENT
               ? db_rollback_to_depth(db, depth, diag)
               : status;
}

enum status reset_watch_check(const struct reset_watch *w, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < w->nwritten; i++) {
        bool found = false;

        if (!is_reset(w, w->written[i]))
            status = has_rows(w->db, w->written[i], &found, diag);
        if (found)
            return diag_set(diag, STATUS_REFUSED,
                            "its handlers write the table %s, and `reset` "
                            "leaves the rows there, so a replay would "
                            "count their events twice; empty the table in "
                            "`reset`, or use --force",
                            w->written[i]);
    }
    return status;
}
