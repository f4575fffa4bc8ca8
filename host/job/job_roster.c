#include "job/job_roster.h"

#include "job/job_view.h"

#define KIND "job-listener"

static enum status add(const struct state_table *state,
                       const struct state_row *stored, size_t count,
                       const char *name, struct diag *diag)
{
    for (size_t i = 0; i < count; i++)
        if (strcmp(stored[i].name, name) == 0)
            return STATUS_OK;
    return state_table_put(state, KIND, name, "", "", diag);
}

enum status job_roster_write(const struct state_table *state,
                             const struct event_types *types, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct state_row *stored = NULL;
    size_t count = 0;
    enum status status;

    if (!state->writable)
        return STATUS_OK;
    status = state_table_list(state, KIND, NULL, &arena, &stored, &count, diag);
    for (size_t l = 0; status == STATUS_OK && l < types->nlisteners; l++) {
        const struct declaration *d = &types->listeners[l];

        if (d->delivery.mode != DELIVERY_DEFERRED)
            continue;
        status = add(state, stored, count, d->name, diag);
        for (size_t i = 0; status == STATUS_OK && i < d->delivery.nformer; i++)
            status = add(state, stored, count, d->delivery.former[i].data,
                         diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (job_view_listener(types, stored[i].name) == NULL)
            status = state_table_delete(state, KIND, stored[i].name, "", diag);
    arena_free(&arena);
    return status;
}
