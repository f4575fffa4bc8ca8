#include "engine/rows/renewed_ids.h"

#include "base/json.h"

#include <stdio.h>

/* The name is the consumer's id, and the key the source. The value is a JSON
 * list of the positions. */
#define KIND "renewed-ids"

#define DERIVED_VERSION 5

enum status renewed_ids_read(struct renewed_ids *ids,
                             const struct state_table *state,
                             const struct consumer_row *row, const char *source,
                             struct diag *diag)
{
    const char *list = NULL;
    struct json_members items;
    struct json_value item;
    int64_t after;
    enum status status;

    arena_reset(&ids->arena);
    *ids = (struct renewed_ids){.arena = ids->arena};
    status = state_table_get(state, KIND, row->id, source, &ids->arena, &list,
                             diag);
    if (status != STATUS_OK)
        return status;
    if (list == NULL)
        list = "[]";
    /* Without the renewals, a receiver could drop new rows as duplicates. */
    if (list[0] != '[' || json_check(text_of(list), NULL, NULL) != STATUS_OK)
        return diag_set(diag, STATUS_PERMANENT,
                        "the row '" KIND
                        "' of source '%s' in %s is not a JSON list",
                        source, state->names->table[TABLE_STATE]);
    items = json_members_of(json_first(text_of(list)));
    while (json_items_next(&items, &item) && json_decode_int64(item, &after)) {
        ids->after = arena_grow(&ids->arena, ids->after, ids->count,
                                sizeof(*ids->after));
        ids->after[ids->count++] = after;
    }
    ids->epoch = row->epoch;
    return STATUS_OK;
}

enum status renewed_ids_add(const struct state_table *state,
                            const struct consumer_row *row, const char *source,
                            int64_t after, struct diag *diag)
{
    struct renewed_ids prior = {.count = 0};
    struct buffer list = BUFFER_EMPTY;
    enum status status = renewed_ids_read(&prior, state, row, source, diag);

    buffer_append_char(&list, '[');
    for (size_t i = 0; i < prior.count; i++)
        buffer_printf(&list, "%lld,", (long long)prior.after[i]);
    buffer_printf(&list, "%lld]", (long long)after);
    if (status == STATUS_OK)
        status = state_table_put(state, KIND, row->id, source, list.data, diag);
    buffer_free(&list);
    arena_free(&prior.arena);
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
