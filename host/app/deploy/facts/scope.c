#include "app/deploy/facts/scope.h"

#include "app/deploy/facts/manifest.h"

/* The value lists these texts, the sources, "" and the aggregates. */
enum { VERSION, DENIES_MOVES, SOURCES };

const char *scope_write(const struct declaration *d, struct arena *arena)
{
    struct text *list = arena_alloc(
        arena, (SOURCES + d->nsources + 1 + d->naggregates) * sizeof(*list));
    struct buffer json = BUFFER_EMPTY;
    size_t count = SOURCES;
    const char *value;

    list[VERSION] = text_of(d->version);
    list[DENIES_MOVES] = text_of(d->denies_moves ? "true" : "false");
    for (size_t i = 0; i < d->nsources; i++)
        list[count++] = text_of(d->sources[i]);
    list[count++] = TEXT_LITERAL("");
    for (size_t i = 0; i < d->naggregates; i++)
        list[count++] = d->aggregates[i];
    manifest_list_write(list, count, &json);
    value = arena_string(arena, buffer_text(&json));
    buffer_free(&json);
    return value;
}

struct scope scope_read(const char *value, const char *version,
                        struct arena *arena)
{
    size_t count, end = SOURCES;
    const struct text *list = manifest_list_read(value, arena, &count);

    while (end < count && list[end].len > 0)
        end++;
    if (end >= count || !text_equal(list[VERSION], text_of(version)))
        return (struct scope){.known = false};
    return (struct scope){
        .known = true,
        .denies_moves = text_equal(list[DENIES_MOVES], TEXT_LITERAL("true")),
        .sources = list + SOURCES,
        .nsources = end - SOURCES,
        .aggregates = list + end + 1,
        .naggregates = count - end - 1};
}

bool scope_has_source(const struct scope *scope, const char *source)
{
    for (size_t i = 0; i < scope->nsources; i++)
        if (text_equal(scope->sources[i], text_of(source)))
            return true;
    return !scope->known;
}

struct aggregate_set scope_aggregates(const struct scope *scope,
                                      const char *source)
{
    return aggregate_set_of(
        scope->aggregates,
        strcmp(source, TOPIC_EVENT_STORE) == 0 ? scope->naggregates : 0);
}

struct aggregate_set scope_declared(const struct declaration *d,
                                    const char *source)
{
    return scope_aggregates(&(struct scope){.aggregates = d->aggregates,
                                            .naggregates = d->naggregates},
                            source);
}
