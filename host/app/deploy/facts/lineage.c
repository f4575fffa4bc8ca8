#include "app/deploy/facts/lineage.h"

#include "app/release_load.h"

#include <stdlib.h>

/* Followed by an application's name. The value is a kind, or REMOVED. */
#define DECLARED_BY "declared by "
#define REMOVED     "removed"
#define AGGREGATE   "aggregate" /* applications may share one */
#define INHERITED   "release"

struct name {
    const char *text, *kind;
    const struct text *renamed_from;
    size_t nrenamed_from;
    const char *former; /* of a schedule */
};

static struct name name_of(const struct declaration *d, const char *kind)
{
    return (struct name){d->name, kind, d->renamed_from, d->nrenamed_from,
                         NULL};
}

/* Returns the script's declared name with this index, or none after the last.
 */
static struct name name_at(const struct script *script, size_t index)
{
    const struct event_types *types = script_event_types(script);
    const struct schedule_declarations *schedules = script_schedules(script);
    size_t count;
    const struct declaration *list = script_declarations(script, &count);

    if (index < count)
        return name_of(&list[index], "consumer");
    index -= count;
    if (index < types->nlisteners) {
        const struct declaration *d = &types->listeners[index];

        return (struct name){d->name, "listener", d->delivery.former,
                             d->delivery.nformer, NULL};
    }
    index -= types->nlisteners;
    if (index < schedules->count)
        return (struct name){schedules->items[index].name, "schedule",
                             .former = schedules->items[index].renamed_from};
    index -= schedules->count;
    list = script_aggregates(script, &count);
    return index < count ? name_of(&list[index], AGGREGATE)
                         : (struct name){.text = NULL};
}

/* Returns its own name, then the former ones, and then NULL. */
static const char *alias(const struct name *name, size_t index)
{
    if (index == 0)
        return name->text;
    if (index <= name->nrenamed_from)
        return name->renamed_from[index - 1].data;
    return index == 1 ? name->former : NULL;
}

static const char *kind_of(const struct script *script, const char *text)
{
    struct name name;

    for (size_t i = 0; (name = name_at(script, i)).text != NULL; i++)
        if (strcmp(name.text, text) == 0)
            return name.kind;
    return REMOVED;
}

static int64_t number_of(const struct manifest *manifest, const char *name)
{
    const char *number = manifest_get(manifest, name, INHERITED);

    return number != NULL ? strtoll(number, NULL, 10) : 0;
}

static const char *key_of(const struct application *app, struct arena *arena)
{
    struct buffer key = BUFFER_EMPTY;
    const char *kept;

    buffer_printf(&key, DECLARED_BY "%s", releases_of(app).application);
    kept = arena_string(arena, buffer_text(&key));
    buffer_free(&key);
    return kept;
}

struct lineage lineage_inherit(const struct application *app,
                               const struct manifest *manifest,
                               const struct script *script, struct arena *arena)
{
    struct lineage lineage = {.key = key_of(app, arena)};
    struct name name;

    for (size_t i = 0; (name = name_at(script, i)).text != NULL; i++)
        for (size_t r = 0; alias(&name, r) != NULL; r++)
            if (number_of(manifest, alias(&name, r)) > lineage.inherited)
                lineage.inherited = number_of(manifest, alias(&name, r));
    lineage.has_former = lineage.inherited > 0;
    return lineage;
}

enum status lineage_read(const struct application *app,
                         const struct manifest *manifest,
                         const struct script *script, bool is_edit,
                         struct arena *arena, struct lineage *lineage,
                         struct diag *diag)
{
    const struct releases all = releases_of(app);
    struct release_head head;
    int64_t first = 0, current_first = 0;
    enum status status = release_read_head(&all, &head, diag);

    if (status != STATUS_OK || head.current.number == 0) {
        *lineage = lineage_inherit(app, manifest, script, arena);
        return status;
    }
    if (!is_edit)
        status = release_read_first(&all, script_version(script), &first, diag);
    if (status == STATUS_OK && first > 0)
        status = release_read_first(&all, head.current.digest, &current_first,
                                    diag);
    *lineage = (struct lineage){
        .key = key_of(app, arena),
        .has_former = true,
        .was_deployed = first > 0,
        .goes_back = first < current_first,
        .is_current = strcmp(head.current.digest, script_version(script)) == 0};
    memcpy(lineage->current, head.current.digest, sizeof(lineage->current));
    return status;
}

bool lineage_declares(const struct lineage *lineage,
                      const struct manifest *manifest, const char *name)
{
    const char *kind = manifest_get(manifest, name, lineage->key);

    if (kind != NULL)
        return strcmp(kind, REMOVED) != 0;
    return lineage->inherited > 0 &&
           number_of(manifest, name) == lineage->inherited &&
           !lineage_is_foreign(lineage, manifest, name);
}

static bool is_declarer(const struct state_row *entry)
{
    return strncmp(entry->key, DECLARED_BY, strlen(DECLARED_BY)) == 0;
}

bool lineage_is_foreign(const struct lineage *lineage,
                        const struct manifest *manifest, const char *name)
{
    for (size_t i = 0; i < manifest->count; i++)
        if (is_declarer(&manifest->entries[i]) &&
            strcmp(manifest->entries[i].name, name) == 0)
            return manifest_get(manifest, name, lineage->key) == NULL;
    return false;
}

bool lineage_is_related(const struct lineage *lineage,
                        const struct manifest *manifest,
                        const struct script *script)
{
    struct name name;

    for (size_t i = 0; (name = name_at(script, i)).text != NULL; i++)
        for (size_t r = 0; alias(&name, r) != NULL; r++)
            if (lineage_declares(lineage, manifest, alias(&name, r)))
                return true;
    for (size_t i = 0; i < manifest->count; i++)
        if (strcmp(manifest->entries[i].key, lineage->key) == 0 &&
            strcmp(manifest->entries[i].value, REMOVED) != 0)
            return name_at(script, 0).text == NULL;
    return true;
}

static bool clashes(const struct lineage *lineage, const struct state_row *e,
                    const struct script *script)
{
    struct name name;

    if (!is_declarer(e) || strcmp(e->key, lineage->key) == 0 ||
        strcmp(e->value, AGGREGATE) == 0)
        return false;
    for (size_t i = 0; (name = name_at(script, i)).text != NULL; i++)
        for (size_t r = 0; alias(&name, r) != NULL; r++)
            if (strcmp(alias(&name, r), e->name) == 0 &&
                strcmp(name.kind, e->value) == 0)
                return true;
    return false;
}

struct lineage_clash lineage_find_clash(const struct lineage *lineage,
                                        const struct manifest *manifest,
                                        const struct script *script)
{
    for (size_t i = 0; i < manifest->count; i++) {
        const struct state_row *e = &manifest->entries[i];

        if (clashes(lineage, e, script))
            return (struct lineage_clash){e->name,
                                          e->key + strlen(DECLARED_BY)};
    }
    return (struct lineage_clash){.name = NULL};
}

static enum status put(const struct state_table *state,
                       const struct manifest *manifest,
                       const struct script *script, const char *name,
                       const char *key, struct diag *diag)
{
    return manifest_put(state, manifest,
                        &(struct state_row){name, key, kind_of(script, name)},
                        diag);
}

enum status lineage_write(const struct state_table *state,
                          const struct manifest *manifest,
                          const struct script *script,
                          const struct lineage *lineage, struct diag *diag)
{
    const char *name;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < manifest->count; i++) {
        const struct state_row *e = &manifest->entries[i];

        if (clashes(lineage, e, script))
            status = state_table_delete(state, MANIFEST_KIND, e->name, e->key,
                                        diag);
        else if ((strcmp(e->key, lineage->key) == 0 ||
                  strcmp(e->key, INHERITED) == 0) &&
                 lineage_declares(lineage, manifest, e->name))
            status = put(state, manifest, script, e->name, lineage->key, diag);
    }
    for (size_t i = 0;
         status == STATUS_OK && (name = name_at(script, i).text) != NULL; i++)
        status = put(state, manifest, script, name, lineage->key, diag);
    return status;
}
