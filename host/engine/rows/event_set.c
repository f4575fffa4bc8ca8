#include "engine/rows/event_set.h"

bool event_set_is_empty(struct event_set set)
{
    return aggregate_set_is_empty(set.types) ||
           aggregate_set_is_empty(set.aggregates);
}

bool event_set_has(struct event_set set, const struct message *message)
{
    return aggregate_set_has(set.types, message->type) &&
           aggregate_set_has(set.aggregates, message->aggregate_type);
}

struct event_set event_set_both(struct event_set a, struct event_set b,
                                struct arena *arena)
{
    return (struct event_set){
        aggregate_set_both(a.types, b.types, arena),
        aggregate_set_both(a.aggregates, b.aggregates, arena)};
}

static void add(struct event_sets *sets, struct event_set set,
                struct arena *arena)
{
    if (event_set_is_empty(set))
        return;
    sets->list = arena_grow(arena, sets->list, sets->count, sizeof(set));
    sets->list[sets->count++] = set;
}

static void add_rest(struct event_sets *sets, struct event_set a,
                     struct event_set b, struct arena *arena)
{
    const struct event_set both = event_set_both(a, b, arena);

    if (event_set_is_empty(both)) {
        add(sets, a, arena);
        return;
    }
    add(sets,
        (struct event_set){aggregate_set_minus(a.types, b.types, arena),
                           a.aggregates},
        arena);
    add(sets,
        (struct event_set){
            both.types, aggregate_set_minus(a.aggregates, b.aggregates, arena)},
        arena);
}

struct event_sets event_set_minus(struct event_set a, struct event_set b,
                                  struct arena *arena)
{
    struct event_sets rest = {.count = 0};

    add_rest(&rest, a, b, arena);
    return rest;
}

void event_sets_remove(struct event_sets *sets, struct event_set removed,
                       struct arena *arena)
{
    struct event_sets rest = {.count = 0};

    for (size_t i = 0; i < sets->count; i++)
        add_rest(&rest, sets->list[i], removed, arena);
    *sets = rest;
}

struct event_filter event_set_filter(struct event_set set)
{
    return (struct event_filter){
        .types = set.types.names,
        .ntypes = set.types.except ? 0 : set.types.count,
        .aggregates = set.aggregates.names,
        .naggregates = set.aggregates.except ? 0 : set.aggregates.count};
}

const char *event_set_describe(struct event_set set, struct arena *arena)
{
    struct buffer text = BUFFER_EMPTY;
    const char *result;

    if (set.types.except)
        return "'*'";
    for (size_t i = 0; i < set.types.count; i++)
        buffer_printf(&text, "%s'" TEXT_FORMAT "'", i > 0 ? ", " : "",
                      TEXT_ARGS(set.types.names[i]));
    result = arena_string(arena, buffer_text(&text));
    buffer_free(&text);
    return result;
}
