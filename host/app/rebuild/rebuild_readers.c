#include "app/rebuild/rebuild_readers.h"

#include "base/map.h"
#include "store/topic/read_model_topic.h"

/* Returns a projection of `changed` whose states the consumer receives. */
static const char *source_among(const struct declaration *d,
                                const struct map *changed)
{
    if (d->nstored > 0 && !d->retracts &&
        !declaration_reads(d, TEXT_LITERAL(READ_MODEL_CHANGED)))
        return NULL;
    for (size_t i = 0; i < d->nsources; i++) {
        const char *read = read_model_topic_projection(d->sources[i]);

        if (read != NULL && map_get(changed, text_of(read)) != MAP_ABSENT)
            return read;
    }
    return NULL;
}

void rebuild_readers_each(const struct script *script, const char *projection,
                          rebuild_reader_fn fn, void *arg)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    struct map changed = MAP_EMPTY;
    bool grown;

    (void)map_put(&changed, text_of(projection), 0, &grown);
    while (grown) {
        grown = false;
        for (const struct declaration *d = list; d < list + count; d++) {
            bool added = false;

            if (declaration_is_projection(d) &&
                source_among(d, &changed) != NULL)
                (void)map_put(&changed, text_of(d->name), 0, &added);
            grown |= added;
        }
    }
    for (const struct declaration *d = list; d < list + count; d++) {
        const char *source = source_among(d, &changed);

        /* A reader that handles retractions undoes each state first. */
        if (source != NULL && !declaration_is_projection(d) && !d->retracts)
            fn(arg, d, source);
    }
    map_free(&changed);
}
