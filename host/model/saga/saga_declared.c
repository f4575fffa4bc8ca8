#include "model/saga/saga_declared.h"

#include "base/arena.h"
#include "sql_statements.h"

static bool is_undoing(struct text state)
{
    return text_equal(state,
                      text_of(saga_step_state_word(SAGA_STEP_COMPENSATING))) ||
           text_equal(state, text_of(saga_step_state_word(SAGA_STEP_STUCK)));
}

void saga_declared_describe(struct text saga_id, struct text step,
                            struct text state, struct buffer *out)
{
    buffer_printf(out,
                  "step '" TEXT_FORMAT "' of saga '" TEXT_FORMAT
                  "' is " TEXT_FORMAT ", but %s is no longer declared; restore "
                  "it until the active sagas have ended",
                  TEXT_ARGS(step), TEXT_ARGS(saga_id), TEXT_ARGS(state),
                  is_undoing(state) ? "its compensation" : "it");
}

bool saga_declared_lacks(const struct saga_steps *steps,
                         const struct saga_step_row *row)
{
    if (row->deadline_at == 0)
        return false;
    if (row->step == SAGA_STEP_GONE)
        return true;
    return (row->state == SAGA_STEP_COMPENSATING ||
            row->state == SAGA_STEP_STUCK) &&
           !steps->rules[row->step].compensated;
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    saga_declared_describe(db_get_text(row, 0), db_get_text(row, 1),
                           db_get_text(row, 2), arg);
    return STATUS_OK;
}

enum status saga_declared_inspect(struct db *db, const struct catalog *catalog,
                                  const struct declaration *declaration,
                                  struct buffer *missing, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct text *names, *undone;
    size_t count = 0;
    enum status status;

    if (declaration->kind != DECLARATION_SAGA)
        return STATUS_OK;
    names = arena_alloc(&arena, declaration->nsteps * sizeof(*names) + 1);
    undone = arena_alloc(&arena, declaration->nsteps * sizeof(*undone) + 1);
    for (size_t i = 0; i < declaration->nsteps; i++) {
        names[i] = declaration->steps[i].name;
        if (declaration->steps[i].compensated)
            undone[count++] = names[i];
    }
    const struct db_value params[] = {db_string(declaration->name),
                                      db_texts(names, declaration->nsteps),
                                      db_texts(undone, count)};

    status = db_rows_each(
        db,
        catalog_sql(catalog_variant(catalog, text_of(declaration->name)),
                    SQL_SAGA_STEPS_UNDECLARED),
        params, 3, take_row, missing, diag);
    arena_free(&arena);
    return status;
}

enum status saga_declared_check(struct db *db, const struct catalog *catalog,
                                const struct declaration *declaration,
                                struct diag *diag)
{
    struct buffer missing = BUFFER_EMPTY;
    enum status status = saga_declared_inspect(db, catalog, declaration,
                                               &missing, diag);

    if (status == STATUS_OK && missing.len > 0)
        status = diag_set(diag, STATUS_REFUSED, "%s:%d: %s", declaration->file,
                          declaration->line, missing.data);
    buffer_free(&missing);
    return status;
}

static bool has_deadline(const struct declaration *d, struct text name)
{
    for (size_t i = 0; i < d->ndeadlines; i++)
        if (text_equal(d->deadlines[i], name))
            return true;
    return false;
}

enum status saga_declared_deadline(struct db *db, const struct catalog *catalog,
                                   const struct declaration *d,
                                   struct text name, struct diag *diag)
{
    const struct db_value params[] = {db_string(d->name), db_text_value(name)};
    int64_t count = 0;
    bool found;
    enum status status = STATUS_OK;

    if (!has_deadline(d, name))
        status = db_query_int64(db, catalog_sql(catalog, SQL_DEADLINE_NAMED),
                                params, 2, &count, &found, diag);
    if (status != STATUS_OK || count == 0)
        return status;
    return diag_set(
        diag, STATUS_REFUSED,
        "%s:%d: saga '%s' has %lld waiting deadline%s called '" TEXT_FORMAT
        "', but no longer a handler for that name; keep the handler, "
        "or let them fail with `moontide reload --accept`",
        d->file, d->line, d->name, (long long)count, count == 1 ? "" : "s",
        TEXT_ARGS(name));
}
