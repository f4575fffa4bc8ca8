#include "run/upkeep/late_watch.h"

#include "app/deploy/facts/late_success.h"
#include "app/deploy/facts/progress.h"
#include "base/backoff.h"
#include "base/json.h"
#include "model/saga/saga_problem.h"

#include <stdio.h>

/* The name is a saga, and the key a step and source. The value has the last
 * position that was searched, and the last one from before the upgrade. */
#define KIND "late-success"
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

static enum status raise_problems(struct late_step *step, struct diag *diag)
{
    struct application *app = step->app;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < step->ncommands; i++) {
        struct late_command *c = &step->commands[i];
        struct saga_problem problem = {
            .message_id = c->id,
            .step = c->step,
            .word = TEXT_LITERAL(SAGA_PROBLEM_LATE_REMOVED)};

        if (!c->raises)
            continue;
        c->raises = false;
        status = application_clock(app, &problem.raised_at, diag);
        if (status == STATUS_OK)
            status = saga_problem_raise(app->db, &app->settings->names,
                                        text_of(step->saga->name), c->saga_id,
                                        &problem, step->arena, diag);
    }
    return status;
}

/* The problems commit with the progress, so a crash loses none. */
static enum status store(const struct watch *w, struct late_step *step,
                         const char *key, int64_t position, int64_t upgrade,
                         struct diag *diag)
{
    char value[80];
    enum status status = db_begin(w->state.db, diag);

    (void)snprintf(value, sizeof(value),
                   "{\"position\":%lld,\"raises_after\":%lld}",
                   (long long)position, (long long)upgrade);
    if (status == STATUS_OK)
        status = raise_problems(step, diag);
    if (status == STATUS_OK)
        status = state_table_put(&w->state, KIND, step->saga->name, key, value,
                                 diag);
    return db_end(w->state.db, status, diag);
}

static enum status watch_source(struct watch *w, struct late_step *step,
                                const struct declaration *source,
                                struct diag *diag)
{
    struct late_search search = {source, 0, SPAN, log_success, step, 0};
    struct buffer key = BUFFER_EMPTY;
    const char *stored = NULL;
    int64_t before = 0;
    enum status status = db_begin_read(w->state.db, diag);

    buffer_printf(&key, "%s %s", step->key, source->source);
    if (status == STATUS_OK)
        status = state_table_get(&w->state, KIND, source->name, key.data,
                                 &w->arena, &stored, diag);
    if (stored != NULL) {
        search.after = before = json_integer_member(text_of(stored),
                                                    "position");
        search.raises_after = json_integer_member(text_of(stored),
                                                  "raises_after");
    }
    /* Without an unconfirmed command, the first search skips the history. */
    if (status == STATUS_OK && stored == NULL)
        status = late_step_load(step, diag);
    if (status == STATUS_OK)
        status = late_step_search(step, &search, diag);
    db_rollback(w->state.db);
    if (status == STATUS_OK && search.after != before)
        status = store(w, step, key.data, search.after, search.raises_after,
                       diag);
    w->batch->more |= search.after - before == SPAN;
    buffer_free(&key);
    return status;
}

static enum status watch_step(struct watch *w, struct late_step *step,
                              struct diag *diag)
{
    const struct declaration *d = step->saga;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++)
        if (progress_can_search(d->sources[i]))
            status = watch_source(w, step, declaration_source(d, i), diag);
    return status;
}

static enum status watch_saga(struct watch *w, const struct declaration *d,
                              struct diag *diag)
{
    struct application *app = w->batch->app;
    struct manifest manifest = {.count = 0};
    enum status status = state_table_list(&w->state, MANIFEST_KIND, d->name,
                                          &w->arena, &manifest.entries,
                                          &manifest.count, diag);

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
    struct watch w = {
        .batch = batch,
        .state = state_table_of(batch->app->db, &batch->settings->names)};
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
