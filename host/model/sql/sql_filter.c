#include "model/sql/sql_filter.h"

#include "model/sql/sql_redirect.h"

/* Takes the output of a redirect. Returns NULL if it was refused. */
static const char *redirected(struct sql_filter *filter, enum status status,
                              struct buffer *out, struct arena *arena,
                              const struct diag *diag)
{
    const char *text = arena_string(
        arena, status == STATUS_OK ? buffer_text(out) : text_of(diag->message));

    buffer_free(out);
    if (status == STATUS_OK)
        return text;
    filter->refusal = text;
    return NULL;
}

const struct db_sql *sql_filter_statement(struct sql_filter *filter,
                                          const struct db_sql *statement,
                                          struct arena *arena,
                                          struct diag *diag)
{
    struct buffer out = BUFFER_EMPTY;
    struct db_sql *changed;
    const char *text;

    if (filter->guard != NULL &&
        filter->guard(filter->guard_arg, statement->text, diag) != STATUS_OK)
        return NULL;
    if (filter->redirect == NULL)
        return statement;
    text = redirected(
        filter,
        sql_redirect_statement(filter->redirect, statement->text, &out, diag),
        &out, arena, diag);
    if (text == NULL)
        return NULL;
    changed = arena_alloc(arena, sizeof(*changed));
    *changed = db_sql_make(text_of(text), statement->origin);
    return changed;
}

const char *sql_filter_table(struct sql_filter *filter, const char *table,
                             struct arena *arena, struct diag *diag)
{
    struct buffer out = BUFFER_EMPTY;

    if (filter->upserts != NULL)
        filter->upserts(filter->guard_arg, table);
    if (filter->redirect == NULL)
        return table;
    return redirected(
        filter,
        sql_redirect_table(filter->redirect, text_of(table), &out, diag), &out,
        arena, diag);
}
