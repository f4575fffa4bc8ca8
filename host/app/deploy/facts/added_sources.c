#include "app/deploy/facts/added_sources.h"

#include "app/config/config_change.h"
#include "script/declare/fingerprint_compute.h"

static bool was_read(const struct predecessor *former, const char *source)
{
    for (size_t i = 0; i < former->nsources; i++)
        if (text_equal(former->sources[i], text_of(source)))
            return true;
    return false;
}

bool added_sources_explain(const struct type_change *change,
                           const struct consumer_row *row,
                           struct fingerprint *before)
{
    const struct declaration *d = change->declaration;
    const char **kept = arena_alloc(change->arena, d->nsources * sizeof(*kept));
    struct text *added = arena_alloc(change->arena,
                                     d->nsources * sizeof(*added));
    size_t nadded = 0;
    struct declaration was = *d;

    was.sources = kept;
    was.nsources = 0;
    for (size_t i = 0; i < d->nsources; i++)
        if (topic_table_source(d->sources[i]) == NULL ||
            was_read(change->former, d->sources[i]))
            kept[was.nsources++] = d->sources[i];
        else
            added[nadded++] = text_of(d->sources[i]);
    if (was.nsources == 0 || was.nsources == d->nsources ||
        !fingerprint_is_stored(&row->fingerprint) ||
        row->state == CONSUMER_REBUILDING)
        return false;
    was.source = kept[0];
    fingerprint_compute_sources(&was);
    type_change_undo_code(change, added, nadded, &was);
    *before = was.fingerprint;
    return fingerprint_compare(&row->fingerprint, before).verdict !=
           FINGERPRINT_CHANGED;
}

bool added_sources_repeat(const struct type_change *change,
                          const struct script *script)
{
    const struct declaration *d = change->declaration;
    const struct settings *settings = change->app->settings;
    struct buffer place = BUFFER_EMPTY;
    struct map places = MAP_EMPTY;
    bool distinct = true;

    for (size_t i = 0; distinct && i < d->nsources; i++) {
        const char *name = topic_table_source(d->sources[i]),
                   *url = settings->database;
        const struct source_declaration *source =
            name != NULL ? source_declaration_find(script_sources(script), name)
                         : NULL;

        if (source == NULL)
            continue;
        if (source->text[SOURCE_DATABASE] != NULL)
            url = config_change_database(
                settings, source->text[SOURCE_DATABASE], change->arena);
        buffer_clear(&place);
        buffer_printf(&place, "%s %s", source->text[SOURCE_TABLES],
                      url != NULL ? url : source->text[SOURCE_DATABASE]);
        (void)map_put(&places, arena_copy(change->arena, buffer_text(&place)),
                      0, &distinct);
    }
    map_free(&places);
    buffer_free(&place);
    return !distinct;
}
