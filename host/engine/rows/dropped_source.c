#include "engine/rows/dropped_source.h"

#include <stdio.h>
#include <stdlib.h>

/* The name is the consumer's id, the key the source, and the value the epoch.
 */
#define KIND "dropped-source"

enum status dropped_source_write(const struct state_table *state,
                                 const struct consumer_row *row,
                                 const char *source, struct diag *diag)
{
    char epoch[24];

    (void)snprintf(epoch, sizeof(epoch), "%lld", (long long)row->epoch);
    return state_table_put(state, KIND, row->id, source, epoch, diag);
}

enum status dropped_source_find(const struct state_table *state,
                                const struct consumer_row *row,
                                const char *const *sources,
                                const char **dropped, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    enum status status = STATUS_OK;

    for (*dropped = NULL; status == STATUS_OK && *sources != NULL; sources++) {
        const char *epoch;

        status = state_table_get(state, KIND, row->id, *sources, &arena, &epoch,
                                 diag);
        if (epoch != NULL && strtoll(epoch, NULL, 10) == row->epoch)
            *dropped = *sources;
    }
    arena_free(&arena);
    return status;
}

enum status dropped_source_clear(const struct state_table *state,
                                 const struct consumer_row *row,
                                 const char *source, struct diag *diag)
{
    return state_table_delete(state, KIND, row->id, source, diag);
}
