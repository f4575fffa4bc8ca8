#include "feature/query/query_probe.h"

#include "driver/db/sql_scan.h"
#include "feature/query/query_text.h"

static enum status prepare(struct db *db, struct query_text *text,
                           struct db_rows **rows, struct diag *diag)
{
    struct db_sql sql;

    for (size_t i = 0; i < text->count; i++)
        if (*text->tokens[i].text.data == '?' &&
            text->tokens[i].instead == NULL)
            text->tokens[i].instead = " NULL ";
    sql = query_text_write(text);
    return db_query(db, DB_BIND(&sql), rows, diag);
}

static enum status probe_quotes(struct db *db,
                                const struct query_declaration *query,
                                struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct query_text text = query_text_read(db_dialect(db), query->sql.text,
                                             &arena);
    struct db_rows *rows = NULL;
    bool quotes = false;
    enum status status;

    /* A word in backticks is always a name. */
    for (struct query_token *t = text.tokens; t < text.tokens + text.count;
         t++) {
        char *name;

        if (*t->text.data != '"' ||
            strcspn(t->text.data + 1, "\"`") + 2 != t->text.len)
            continue;
        name = arena_alloc_zero(&arena, t->text.len + 1);
        memcpy(name, t->text.data, t->text.len);
        name[0] = name[t->text.len - 1] = '`';
        t->instead = name;
        quotes = true;
    }
    status = quotes ? prepare(db, &text, &rows, diag) : STATUS_OK;
    db_rows_close(rows);
    arena_free(&arena);
    return status;
}

enum status query_probe_quotes(struct db *db,
                               const struct query_declaration *query,
                               struct diag *diag)
{
    const struct text sql = query->sql.text;

    return sql_scan_syntax(db_dialect(db))->quoted_strings &&
                   memchr(sql.data, '"', sql.len) != NULL
               ? probe_quotes(db, query, diag)
               : STATUS_OK;
}
