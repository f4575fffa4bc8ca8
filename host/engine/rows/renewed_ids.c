#include "engine/rows/renewed_ids.h"

#include <stdio.h>
#include <stdlib.h>

/* The name is the consumer's id, and the key the source. The value lists the
 * positions, separated by spaces. */
#define KIND "renewed-ids"

#define DERIVED_VERSION 5

enum status renewed_ids_read(struct renewed_ids *ids,
                             const struct state_table *state,
                             const struct consumer_row *row, const char *source,
                             struct diag *diag)
{
    const char *list = NULL;
    enum status status;

    arena_reset(&ids->arena);
    *ids = (struct renewed_ids){.arena = ids->arena};
    status = state_table_get(state, KIND, row->id, source, &ids->arena, &list,
                             diag);
    for (char *end; list != NULL; list = end) {
        const int64_t after = strtoll(list, &end, 10);

        if (end == list)
            break;
        ids->after = arena_grow(&ids->arena, ids->after, ids->count,
                                sizeof(*ids->after));
        ids->after[ids->count++] = after;
    }
    if (status == STATUS_OK)
        ids->epoch = row->epoch;
    return status;
}

enum status renewed_ids_add(const struct state_table *state,
                            const struct consumer_row *row, const char *source,
                            int64_t after, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct buffer list = BUFFER_EMPTY;
    const char *prior = NULL;
    enum status status = state_table_get(state, KIND, row->id, source, &arena,
                                         &prior, diag);

    if (prior != NULL)
        buffer_printf(&list, "%s ", prior);
    buffer_printf(&list, "%lld", (long long)after);
    if (status == STATUS_OK)
        status = state_table_put(state, KIND, row->id, source, list.data, diag);
    buffer_free(&list);
    arena_free(&arena);
    return status;
}

enum status renewed_ids_clear(const struct state_table *state,
                              const struct consumer_row *row, struct diag *diag)
{
    return state_table_delete(state, KIND, row->id, NULL, diag);
}

struct uuid renewed_ids_map(const struct renewed_ids *ids, int64_t position,
                            struct uuid id)
{
    size_t renewal = ids->count;
    char name[32];

    while (renewal > 0 && ids->after[renewal - 1] >= position)
        renewal--;
    if (renewal == 0 || id.bytes[6] >> 4 != DERIVED_VERSION)
        return id;
    (void)snprintf(name, sizeof(name), "renewal %zu", renewal);
    return uuid_v5(&id, text_of(name));
}
