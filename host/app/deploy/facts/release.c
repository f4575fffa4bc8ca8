#include "app/deploy/facts/release.h"

#include "app/deploy/facts/script_record.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define KIND "release" /* its names are script versions */
#define KEY  "release" /* in the manifest */
#define KEPT 200       /* older scripts count as new */

static int64_t number_of(const char *text)
{
    return text != NULL ? strtoll(text, NULL, 10) : 0;
}

/* Returns the script's declared name with this index, or NULL after the last.
 */
static const char *name_at(const struct script *script, size_t index)
{
    const struct event_types *types = script_event_types(script);
    const struct schedule_declarations *schedules = script_schedules(script);
    size_t count;
    const struct declaration *list = script_declarations(script, &count);

    if (index < count)
        return list[index].name;
    index -= count;
    list = script_aggregates(script, &count);
    if (index < count)
        return list[index].name;
    index -= count;
    if (index < types->nlisteners)
        return types->listeners[index].name;
    index -= types->nlisteners;
    return index < schedules->count ? schedules->items[index].name : NULL;
}

int64_t release_of_name(const struct manifest *manifest, const char *name)
{
    return number_of(manifest_get(manifest, name, KEY));
}

/* A row's value is the number, followed by the first number of its scripts. */
static int64_t first_number(const struct release *release, int64_t number)
{
    for (size_t i = 0; i < release->count; i++) {
        const char *first = strchr(release->all[i].value, ' ');

        if (first != NULL && number_of(release->all[i].value) == number)
            return number_of(first);
    }
    return number;
}

bool release_goes_back(const struct release *release, int64_t number)
{
    return release->first > 0 && release->first < first_number(release, number);
}

enum status release_read(const struct state_table *state,
                         const struct manifest *manifest,
                         const struct script *script, struct arena *arena,
                         struct release *release, struct diag *diag)
{
    const char *name;
    enum status status;

    *release = (struct release){.number = 0};
    status = state_table_list(state, KIND, NULL, arena, &release->all,
                              &release->count, diag);
    for (size_t i = 0; status == STATUS_OK && i < release->count; i++)
        if (strcmp(release->all[i].name, script_version(script)) == 0)
            release->number = number_of(release->all[i].value);
    release->first = first_number(release, release->number);
    for (size_t i = 0; (name = name_at(script, i)) != NULL; i++)
        if (release_of_name(manifest, name) > release->newest)
            release->newest = release_of_name(manifest, name);
    return status;
}

enum status release_number(const struct state_table *state,
                           const struct script *script, bool renumbers,
                           struct release *release, struct diag *diag)
{
    char text[48];
    enum status status = STATUS_OK;

    if (!state->writable || (release->number > 0 &&
                             !(renumbers && release->number < release->newest)))
        return STATUS_OK;
    for (size_t i = 0; i < release->count; i++)
        if (number_of(release->all[i].value) > release->newest)
            release->newest = number_of(release->all[i].value);
    release->number = ++release->newest;
    if (release->first == 0)
        release->first = release->number;
    for (size_t i = 0; status == STATUS_OK && i < release->count; i++)
        if (number_of(release->all[i].value) <= release->number - KEPT)
            status = state_table_delete(state, KIND, release->all[i].name, NULL,
                                        diag);
    (void)snprintf(text, sizeof(text), "%" PRId64 " %" PRId64, release->number,
                   release->first);
    return status == STATUS_OK
               ? state_table_put(state, KIND, script_version(script), "", text,
                                 diag)
               : status;
}

enum status release_write(const struct state_table *state,
                          const struct manifest *manifest,
                          const struct script *script, bool renumbers,
                          struct release *release, struct diag *diag)
{
    const char *name;
    char newest[24];
    enum status status = release_number(state, script, renumbers, release,
                                        diag);

    (void)snprintf(newest, sizeof(newest), "%" PRId64,
                   release->newest > release->number ? release->newest
                                                     : release->number);
    for (size_t i = 0;
         status == STATUS_OK && (name = name_at(script, i)) != NULL; i++)
        status = manifest_put(state, manifest,
                              &(struct state_row){name, KEY, newest}, diag);
    return status;
}

struct search {
    const struct release *release;
    bool *found;
};

static enum status take_version(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    const struct search *search = arg;
    const struct release *release = search->release;

    (void)diag;
    for (size_t i = 0; i < release->count; i++) {
        const int64_t number = number_of(release->all[i].value);

        *search->found |= number > release->number &&
                          number <= release->newest &&
                          text_equal(db_get_text(row, 0),
                                     text_of(release->all[i].name));
    }
    return STATUS_OK;
}

enum status release_is_followed(struct application *app,
                                const struct release *release, bool *runs,
                                struct diag *diag)
{
    *runs = false;
    return script_record_each_other(app, app->script, take_version,
                                    &(struct search){release, runs}, diag);
}
