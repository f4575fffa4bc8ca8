#include "app/deploy/facts/left_type.h"

#include "app/deploy/facts/manifest.h"

#include <inttypes.h>
#include <stdlib.h>

/* The value lists the taker, and then pairs. A source is paired with its
 * highest checkpoint, followed by that of each partition. A row of 0.5.0 has
 * only the first number. */
#define KIND      "left-type"
#define HEIR      TEXT_LITERAL("heir")
#define AGGREGATE TEXT_LITERAL("aggregate")

void left_type_add(struct left_texts *texts, struct text text,
                   struct arena *arena)
{
    texts->items = arena_grow(arena, texts->items, texts->count,
                              sizeof(*texts->items));
    texts->items[texts->count++] = text_of(arena_string(arena, text));
}

static struct left_type decode(const struct state_row *row, struct arena *arena)
{
    size_t count;
    const struct text *list = manifest_list_read(row->value, arena, &count);
    struct left_type left = {.consumer_id = row->name,
                             .type = text_of(row->key),
                             .taker = count > 0 ? list[0].data : ""};
    bool lists_heirs = false;

    for (size_t i = 1; i + 1 < count; i += 2) {
        if (text_equal(list[i], HEIR)) {
            lists_heirs = true;
            if (list[i + 1].len > 0)
                left_type_add(&left.heirs, list[i + 1], arena);
        } else if (text_equal(list[i], AGGREGATE)) {
            left_type_add(&left.aggregates, list[i + 1], arena);
        } else {
            left_type_add(&left.positions, list[i], arena);
            left_type_add(&left.positions, list[i + 1], arena);
        }
    }
    if (!lists_heirs && *left.taker != '\0') /* 0.5.0 wrote the row */
        left_type_add(&left.heirs, text_of(left.taker), arena);
    return left;
}

enum status left_type_list(const struct state_table *state, struct arena *arena,
                           struct left_type **list, size_t *count,
                           struct diag *diag)
{
    struct state_row *rows;
    enum status status = state_table_list(state, KIND, NULL, arena, &rows,
                                          count, diag);

    if (status != STATUS_OK)
        *count = 0;
    *list = arena_alloc(arena, (*count + 1) * sizeof(**list));
    for (size_t i = 0; i < *count; i++)
        (*list)[i] = decode(&rows[i], arena);
    return status;
}

void left_type_add_checkpoints(struct left_type *left, const char *source,
                               const struct checkpoints *checkpoints,
                               struct arena *arena)
{
    struct buffer text = BUFFER_EMPTY;

    buffer_printf(&text, "%" PRId64, checkpoints_highest(checkpoints));
    for (int p = 0; p < checkpoints->partitions; p++)
        buffer_printf(&text, " %" PRId64, checkpoints->position[p]);
    left_type_add(&left->positions, text_of(source), arena);
    left_type_add(&left->positions, buffer_text(&text), arena);
    buffer_free(&text);
}

void left_type_checkpoints(const struct left_type *left, const char *source,
                           struct checkpoints *checkpoints)
{
    for (size_t i = 0; i < left->positions.count; i += 2) {
        const struct text *pair = &left->positions.items[i];
        char *rest;
        const int64_t highest = strtoll(pair[1].data, &rest, 10);

        if (!text_equal(pair[0], text_of(source)))
            continue;
        for (int p = 0; p < checkpoints->partitions; p++)
            checkpoints->position[p] = *rest != '\0' ? strtoll(rest, &rest, 10)
                                                     : highest;
    }
}

static void add_pair(struct left_texts *list, struct text name,
                     struct text value, struct arena *arena)
{
    left_type_add(list, name, arena);
    left_type_add(list, value, arena);
}

enum status left_type_put(const struct state_table *state,
                          const struct left_type *left, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct left_texts list = {.count = 0};
    struct buffer json = BUFFER_EMPTY;
    enum status status;

    left_type_add(&list, text_of(left->taker), &arena);
    for (size_t i = 0; i < left->positions.count; i++)
        left_type_add(&list, left->positions.items[i], &arena);
    for (size_t i = 0; i < left->aggregates.count; i++)
        add_pair(&list, AGGREGATE, left->aggregates.items[i], &arena);
    for (size_t i = 0; i < left->heirs.count; i++)
        add_pair(&list, HEIR, left->heirs.items[i], &arena);
    if (left->heirs.count == 0)
        add_pair(&list, HEIR, TEXT_LITERAL(""), &arena);
    manifest_list_write(list.items, list.count, &json);
    status = state_table_put(state, KIND, left->consumer_id, left->type.data,
                             json.data, diag);
    buffer_free(&json);
    arena_free(&arena);
    return status;
}

enum status left_type_delete(const struct state_table *state,
                             const struct left_type *left, struct diag *diag)
{
    return state_table_delete(state, KIND, left->consumer_id, left->type.data,
                              diag);
}
