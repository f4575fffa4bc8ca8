#include "model/saga/saga_moved.h"

#include "model/manifest_kind.h"
#include "model/manifest_list.h"

size_t saga_moved_index(const struct declaration *d, struct text name)
{
    for (size_t i = 0; i < d->nsteps; i++)
        if (text_equal(d->steps[i].name, name))
            return i;
    return SAGA_STEP_GONE;
}

void saga_moved_find(struct saga_moved *m, const struct declaration *d,
                     const char *json)
{
    struct arena arena = ARENA_EMPTY;
    size_t count;
    const struct text *names = manifest_list_read(json, &arena, &count);

    saga_moved_free(m);
    for (size_t i = 0; i + 1 < count; i += 2) {
        const struct saga_move move = {
            .awaited = saga_moved_index(d, names[i]),
            .moved = saga_moved_index(d, names[i + 1])};

        if (move.awaited == SAGA_STEP_GONE || move.moved > move.awaited)
            continue;
        m->items = arena_grow(&m->arena, m->items, m->count, sizeof(move));
        m->items[m->count++] = move;
    }
    arena_free(&arena);
}

enum status saga_moved_read(struct saga_moved *m,
                            const struct state_table *state,
                            const struct declaration *d, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const char *json = NULL;
    enum status status = STATUS_OK;

    if (d->nsteps > 1)
        status = state_table_get(state, MANIFEST_KIND, d->name, SAGA_MOVED_KEY,
                                 &arena, &json, diag);
    if (status == STATUS_OK)
        saga_moved_find(m, d, json);
    arena_free(&arena);
    return status;
}

void saga_moved_free(struct saga_moved *m)
{
    arena_free(&m->arena);
    *m = (struct saga_moved){.count = 0};
}

static bool skips(const struct saga_steps *steps, struct saga_move move)
{
    bool succeeded = false;

    for (size_t i = 0; i < steps->nrows; i++) {
        if (steps->rows[i].step == move.moved)
            return false;
        succeeded |= steps->rows[i].step == move.awaited &&
                     steps->rows[i].state == SAGA_STEP_SUCCEEDED;
    }
    return succeeded;
}

enum status saga_moved_admit(const struct saga_moved *m,
                             const struct saga_steps *steps, size_t awaited,
                             struct failure *failure)
{
    for (size_t i = 0; i < m->count; i++) {
        if (m->items[i].awaited != awaited || !skips(steps, m->items[i]))
            continue;
        failure_set(failure, false, "held",
                    "the saga would skip the step '" TEXT_FORMAT
                    "', which was moved before '" TEXT_FORMAT
                    "'; restore the order of these steps, or cancel the saga",
                    TEXT_ARGS(steps->rules[m->items[i].moved].name),
                    TEXT_ARGS(steps->rules[awaited].name));
        failure->waits = true;
        return STATUS_FAILED;
    }
    return STATUS_OK;
}
