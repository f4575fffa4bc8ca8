#include "app/rebuild/rebuild_readers.h"

#include "base/map.h"
#include "store/schema/columns.h"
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
        if (source != NULL && !declaration_is_projection(d) && !d->retracts &&
            !d->states_rebuild)
            fn(arg, d, source);
    }
    map_free(&changed);
}

static void keep_first(void *arg, const struct declaration *reader,
                       const char *source)
{
    const struct declaration **first = arg;

    (void)source;
    if (*first == NULL && reader->kind != DECLARATION_ROUTE)
        *first = reader;
}

enum status rebuild_readers_check(struct application *app,
                                  const struct script *script,
                                  const struct declaration *d,
                                  struct diag *diag)
{
    const struct declaration *reader = NULL;
    struct columns columns = COLUMNS_EMPTY;
    enum status status;

    if (d->kind == DECLARATION_PROJECTION)
        rebuild_readers_each(script, d->name, keep_first, &reader);
    if (reader == NULL)
        return STATUS_OK;
    status = columns_read(app->db, &columns, diag);
    for (size_t i = 0; status == STATUS_OK && i < d->nfields; i++)
        if (columns_has(&columns, d->table, NULL) &&
            !columns_has(&columns, d->table, d->fields[i].name))
            status = diag_set(
                diag, STATUS_REFUSED,
                "projection '%s' cannot be rebuilt yet: its new field '%s' "
                "changes every read model, and %s '%s' (%s:%d) would act on "
                "each again; give it on_rebuild = \"ignore\", or \"handle\" if "
                "it needs them",
                d->name, d->fields[i].name, declaration_kind_word(reader->kind),
                reader->name, reader->file, reader->line);
    columns_free(&columns);
    return status;
}
