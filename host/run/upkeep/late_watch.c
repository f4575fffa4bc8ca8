#include "run/upkeep/late_watch.h"

#include "app/deploy/facts/late_success.h"
#include "app/deploy/facts/progress.h"
#include "base/backoff.h"
#include "engine/rows/owner.h"

#include <stdio.h>
#include <stdlib.h>

#define KIND                                                                   \
    "late-success"  /* the name is a saga; the key a step and source           \
                     */
#define SPAN 100000 /* positions per batch */

struct watch {
    struct cleanup_batch *batch;
    struct state_table state;
    struct arena arena;
};

static void log_success(void *arg, const char *sentence)
{
    const struct late_step *step = arg;

    log_write(&step->app->log, step->required ? LOG_ERROR : LOG_WARN,
              &(struct log_about){.consumer = step->saga->name, .every = true},
              "%s", sentence);
}

static enum status store(const struct watch *w, const char *saga,
                         const char *key, int64_t position, struct diag *diag)
{
    char value[24];
    enum status status = db_begin(w->state.db, diag);

    (void)snprintf(value, sizeof(value), "%lld", (long long)position);
    if (status == STATUS_OK)
        status = state_table_put(&w->state, KIND, saga, key, value, diag);
    return db_end(w->state.db, status, diag);
}

static enum status watch_source(struct watch *w, struct late_step *step,
                                const struct declaration *source,
                                struct diag *diag)
{
    struct late_search search = {source, 0, SPAN, log_success, step};
    struct buffer key = BUFFER_EMPTY;
    const char *stored = NULL;
    int64_t before;
    enum status status = db_begin_read(w->state.db, diag);

    buffer_printf(&key, "%s %s", step->key, source->source);
    if (status == STATUS_OK)
        status = state_table_get(&w->state, KIND, source->name, key.data,
                                 &w->arena, &stored, diag);
    search.after = before = stored != NULL ? strtoll(stored, NULL, 10) : 0;
    /* Without an unconfirmed command, the first search skips the history. */
    if (status == STATUS_OK && stored == NULL)
        status = late_step_load(step, diag);
    if (status == STATUS_OK)
        status = late_step_search(step, &search, diag);
    db_rollback(w->state.db);
    if (status == STATUS_OK && search.after != before)
        status = store(w, source->name, key.data, search.after, diag);
    w->batch->more |= search.after - before == SPAN;
    buffer_free(&key);
    return status;
}

/* Hosts that still declare the step may handle its replies until these scripts
 * own the saga. */
static enum status watch_step(struct watch *w, struct late_step *step,
                              struct diag *diag)
{
    const struct declaration *d = step->saga;
    const struct consumer_name name = {CONSUMER_TYPE_SAGA, d->name};
    struct owner owner;
    enum status status = owner_read(w->state.db, &name, &owner, diag);

    for (size_t i = 0;
         status == STATUS_OK && owner_is(&owner, d->version) && i < d->nsources;
         i++)
        if (progress_can_search(d->sources[i]))
            status = watch_source(w, step, declaration_source(d, i), diag);
    return status;
}

static enum status watch_saga(struct watch *w, const struct declaration *d,
                              struct diag *diag)
{
    struct application *app = w->batch->app;
    struct manifest manifest = {.count = 0};
    enum status status = STATUS_OK;

    if (w->state.db == NULL)
        status = state_table_open(&w->state, app->db, &app->settings->names,
                                  diag);
    if (status == STATUS_OK && w->state.writable)
        status = state_table_list(&w->state, MANIFEST_KIND, d->name, &w->arena,
                                  &manifest.entries, &manifest.count, diag);
    for (size_t i = 0; status == STATUS_OK && i < manifest.count; i++) {
        struct late_step step = {
            .app = app, .script = app->script, .saga = d, .arena = &w->arena};

        if (!late_step_open(&step, &manifest, &manifest.entries[i]))
            continue;
        status = watch_step(w, &step, diag);
        late_step_free(&step);
    }
    return status;
}

enum status late_watch_run(struct cleanup_batch *batch, struct diag *diag)
{
    struct watch w = {.batch = batch};
    size_t count;
    const struct declaration *list = script_declarations(batch->app->script,
                                                         &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].kind == DECLARATION_SAGA)
            status = watch_saga(&w, &list[i], diag);
    arena_free(&w.arena);
    if (status == STATUS_OK || backoff_helps(status))
        return status;
    log_write(&batch->app->log, LOG_WARN, NULL,
              "cannot search for late successes of removed steps: %s",
              diag->message);
    batch->more = false;
    return STATUS_OK;
}
