/*
 * A set of scripts has two numbers. `first`, its original one, shows whether a
 * deployment is a rollback. `number` is its precedence, and shows whether a
 * starting host must yield to others. Only the last KEPT numbers are
 * remembered.
 *
 * Invariant: `first` never changes, and `number` only rises. A start renumbers
 * known scripts only when they return after a rollback.
 *
 * Example: scripts A and then B are deployed, as 1 and 2. A host of A restarts,
 * and is still 1. With a new number, any crash during a rolling upgrade would
 * undo the upgrade. There are two ways back to A:
 *
 * - A reload makes A number 3. Its `first` stays 1, so this is a rollback. When
 *   B starts again, it "returns" as 4, because its `first` is higher.
 *
 * - A start after B's hosts have left keeps the numbers, and stores that 1 is
 *   deployed in place of 2. B is then "displaced", and returns as 3.
 */
#include "app/deploy/facts/release.h"

#include "app/deploy/facts/script_record.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define KIND "release" /* its names are script versions */
#define KEY  "release" /* in the manifest */
#define KEPT 200       /* older scripts count as new */

/* A row's name is the number of a newest release. Its key is the version of
 * scripts that are to replace it, BEGUN, WATCHED, or DEPLOYED for the number of
 * those that have. */
#define ROLLBACK_KIND "rollback"
#define DEPLOYED      ""
#define BEGUN         "begun"
#define WATCHED       "watched"

struct digits {
    char text[24];
};

static struct digits digits_of(int64_t number)
{
    struct digits digits;

    (void)snprintf(digits.text, sizeof(digits.text), "%" PRId64, number);
    return digits;
}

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

const char *release_deployed_version(const struct release *release)
{
    for (size_t i = 0; i < release->count; i++)
        if (number_of(release->all[i].value) == release->deployed)
            return release->all[i].name;
    return NULL;
}

bool release_goes_back(const struct release *release, int64_t number)
{
    return release->first > 0 && release->first < first_number(release, number);
}

static bool returns(const struct release *release)
{
    return release->number <= release->newest &&
           release->first > first_number(release, release->deployed);
}

bool release_is_older(const struct release *release)
{
    return release->number > 0 && release->number < release->newest &&
           !returns(release);
}

bool release_is_displaced(const struct release *release)
{
    return release->number == release->newest &&
           (release->is_disturbed || release->deployed != release->number);
}

enum status release_begin_rollback(const struct state_table *state,
                                   const struct release *release,
                                   struct diag *diag)
{
    if (!release_is_older(release) || release->is_disturbed)
        return STATUS_OK;
    return state_table_put(state, ROLLBACK_KIND,
                           digits_of(release->newest).text, BEGUN, "", diag);
}

enum status release_request(const struct state_table *state,
                            const struct script *script,
                            const struct release *release, struct diag *diag)
{
    return state_table_put(state, ROLLBACK_KIND,
                           digits_of(release->newest).text,
                           script_version(script), "", diag);
}

enum status release_watch(const struct state_table *state,
                          const struct release *release, struct diag *diag)
{
    return state_table_put(state, ROLLBACK_KIND,
                           digits_of(release->newest).text, WATCHED, "", diag);
}

static enum status read_rollback(const struct state_table *state,
                                 const struct script *script,
                                 struct arena *arena, struct release *release,
                                 struct diag *diag)
{
    struct state_row *rows = NULL;
    size_t count = 0;
    enum status status = STATUS_OK;

    release->deployed = release->newest;
    if (release->count > 1)
        status = state_table_list(state, ROLLBACK_KIND,
                                  digits_of(release->newest).text, arena, &rows,
                                  &count, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        release->is_requested |= strcmp(rows[i].key, script_version(script)) ==
                                 0;
        release->is_disturbed |= strcmp(rows[i].key, BEGUN) == 0;
        if (strcmp(rows[i].key, DEPLOYED) == 0)
            release->deployed = number_of(rows[i].value);
    }
    return status;
}

/* `newest` is the number from before this deployment. A restart of that release
 * leaves the requests, because it may be the crash that prompted them. */
static enum status write_rollback(const struct state_table *state,
                                  const struct script *script,
                                  const struct release *release, int64_t newest,
                                  struct diag *diag)
{
    const struct digits name = digits_of(newest);
    enum status status;

    if (release->count <= 1 || release->number == newest)
        return STATUS_OK;
    if (release->number > newest)
        return state_table_delete(state, ROLLBACK_KIND, name.text, NULL, diag);
    status = state_table_put(state, ROLLBACK_KIND, name.text, DEPLOYED,
                             digits_of(release->number).text, diag);
    return status == STATUS_OK
               ? state_table_delete(state, ROLLBACK_KIND, name.text,
                                    script_version(script), diag)
               : status;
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
    return status == STATUS_OK
               ? read_rollback(state, script, arena, release, diag)
               : status;
}

enum status release_number(const struct state_table *state,
                           const struct script *script, bool renumbers,
                           struct release *release, struct diag *diag)
{
    char text[48];
    enum status status = STATUS_OK;

    if (release->number > 0 && !returns(release) &&
        !release_is_displaced(release) &&
        !(renumbers && release->number < release->newest))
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

enum status release_forget(const struct state_table *state,
                           const struct script *script, struct diag *diag)
{
    return state_table_delete(state, KIND, script_version(script), NULL, diag);
}

enum status release_write(const struct state_table *state,
                          const struct manifest *manifest,
                          const struct script *script, bool renumbers,
                          struct release *release, struct diag *diag)
{
    const char *name;
    const int64_t before = release->newest;
    enum status status = release_number(state, script, renumbers, release,
                                        diag);
    const struct digits newest = digits_of(
        release->newest > release->number ? release->newest : release->number);

    if (status == STATUS_OK)
        status = write_rollback(state, script, release, before, diag);
    for (size_t i = 0;
         status == STATUS_OK && (name = name_at(script, i)) != NULL; i++)
        status = manifest_put(
            state, manifest, &(struct state_row){name, KEY, newest.text}, diag);
    return status;
}

bool release_is_followed_by(const struct release *release, struct text version)
{
    for (size_t i = 0; i < release->count; i++) {
        const int64_t number = number_of(release->all[i].value);

        if (text_equal(version, text_of(release->all[i].name)))
            return number > release->number && number <= release->newest;
    }
    return false;
}

struct search {
    const struct release *release;
    int64_t *seen_at;
};

static enum status take_version(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    const struct search *search = arg;

    (void)diag;
    if (db_get_timestamp(row, 1) > *search->seen_at &&
        release_is_followed_by(search->release, db_get_text(row, 0)))
        *search->seen_at = db_get_timestamp(row, 1);
    return STATUS_OK;
}

enum status release_last_follower(struct application *app,
                                  const struct release *release,
                                  int64_t *seen_at, struct diag *diag)
{
    *seen_at = 0;
    return script_record_each_other(app, app->script, take_version,
                                    &(struct search){release, seen_at}, diag);
}
