#include "model/aggregate/applied_types.h"

#define KIND "applied-type"

enum status applied_types_read(const struct state_table *state,
                               struct arena *arena, struct state_row **rows,
                               size_t *count, struct diag *diag)
{
    return state_table_list(state, KIND, NULL, arena, rows, count, diag);
}

static bool is_row_of(const struct state_row *row, const struct declaration *d,
                      struct text type)
{
    return strcmp(row->name, d->name) == 0 &&
           text_equal(text_of(row->key), type);
}

static enum status write_one(const struct state_table *state,
                             const struct declaration *d,
                             const struct state_row *rows, size_t count,
                             struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t r = 0; status == STATUS_OK && r < count; r++) {
        bool kept = strcmp(rows[r].name, d->name) != 0;

        for (size_t t = 0; t < d->nstored; t++)
            kept |= is_row_of(&rows[r], d, d->stored[t]);
        if (!kept)
            status = state_table_delete(state, KIND, d->name, rows[r].key,
                                        diag);
    }
    for (size_t t = 0; status == STATUS_OK && t < d->nstored; t++) {
        bool stored = false;

        for (size_t r = 0; r < count; r++)
            stored |= is_row_of(&rows[r], d, d->stored[t]);
        if (!stored)
            status = state_table_put(state, KIND, d->name, d->stored[t].data,
                                     "", diag);
    }
    return status;
}

enum status applied_types_write(const struct state_table *state,
                                const struct declaration *aggregates,
                                size_t count, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct state_row *rows;
    size_t nrows;
    enum status status;

    if (count == 0)
        return STATUS_OK;
    status = applied_types_read(state, &arena, &rows, &nrows, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (!aggregates[i].by_tags)
            status = write_one(state, &aggregates[i], rows, nrows, diag);
    arena_free(&arena);
    return status;
}
