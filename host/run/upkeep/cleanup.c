#include "run/upkeep/cleanup.h"

#include "app/feature.h"
#include "base/backoff.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "model/aggregate/command_results.h"
#include "model/saga/saga_problem.h"
#include "model/saga/saga_retention.h"
#include "run/upkeep/late_watch.h"

#include <stdlib.h>

static enum status captured_events(struct cleanup_batch *b, struct diag *diag)
{
    return retainer_step(&b->cleanup->retainer, b->app, b->first,
                         b->cleanup->last, &b->more, diag);
}

static enum status command_results(struct cleanup_batch *b, struct diag *diag)
{
    int64_t clock, deleted = 0;
    enum status status = application_clock(b->app, &clock, diag);

    if (status == STATUS_OK)
        status = command_results_expire(b->app->db,
                                        clock - b->settings->commands_keep_us,
                                        SIZE(CLEANUP_BATCH), &deleted, diag);
    b->more = deleted >= SIZE(CLEANUP_BATCH);
    return status;
}

static enum status completed_sagas(struct cleanup_batch *b, struct diag *diag)
{
    struct application *app = b->app;
    size_t count = 0;
    int64_t clock;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = application_clock(app, &clock, diag);
    if (status == STATUS_OK)
        status = saga_retention_delete(app->db, &b->settings->names,
                                       clock - b->settings->sagas_keep_us,
                                       SIZE(CLEANUP_SAGA_BATCH), &count, diag);
    status = db_end(app->db, status, diag);
    b->more = count == SIZE(CLEANUP_SAGA_BATCH);
    return status;
}

static enum status settled_problems(struct cleanup_batch *b, struct diag *diag)
{
    return saga_problems_review(b->app->db, diag);
}

static const struct cleanup_kind KINDS[] = {
    {"captured events", captured_events, CLEANUP_SHARED, 10, true},
    {"command results", command_results, CLEANUP_SHARED, 60, true},
    {"completed sagas", completed_sagas, CLEANUP_SHARED, 60, false},
    {"saga problems", settled_problems, CLEANUP_SCRIPTS, 60, false},
    {"late successes", late_watch_run, CLEANUP_SCRIPTS, 60, false},
};

static void add_turn(struct cleanup *cleanup, const struct cleanup_kind *kind)
{
    if (kind == NULL || (cleanup->scopes & kind->scope) == 0)
        return;
    cleanup->turns = mem_grow(cleanup->turns, cleanup->count + 1,
                              sizeof(*cleanup->turns));
    cleanup->turns[cleanup->count++] = (struct cleanup_turn){.kind = kind};
}

static bool is_due(const struct cleanup_turn *turn, int64_t now, bool busy)
{
    const int64_t pause = turn->kind->seconds * CLOCK_SECOND;

    if (busy && turn->kind->yields)
        return now - turn->ran_at >= 2 * pause;
    return turn->more || !turn->ran || llabs(now - turn->ran_at) >= pause;
}

enum status cleanup_step(struct cleanup *cleanup, struct application *app,
                         int64_t now, bool busy, struct diag *diag)
{
    if (cleanup->count == 0) {
        for (size_t i = 0; i < sizeof(KINDS) / sizeof(*KINDS); i++)
            add_turn(cleanup, &KINDS[i]);
        FEATURE_EACH (f, app->settings, true)
            add_turn(cleanup, f->cleanup);
    }
    for (size_t i = 0; i < cleanup->count; i++) {
        struct cleanup_turn *turn = &cleanup->turns[i];
        struct cleanup_batch batch = {cleanup,       turn,        app,
                                      app->settings, !turn->more, false};
        enum status status;

        if (!is_due(turn, now, busy))
            continue;
        status = turn->kind->run(&batch, diag);
        if (backoff_helps(status) || (status != STATUS_OK && cleanup->last &&
                                      turn->kind->scope == CLEANUP_SHARED))
            return status;
        if (status != STATUS_OK)
            log_write(&app->log, LOG_WARN, NULL, "cannot delete expired %s: %s",
                      turn->kind->what, diag->message);
        turn->ran = true;
        turn->more = batch.more && status == STATUS_OK;
        if (!turn->more)
            turn->ran_at = now;
    }
    return STATUS_OK;
}

bool cleanup_has_more(const struct cleanup *cleanup)
{
    for (size_t i = 0; i < cleanup->count; i++)
        if (cleanup->turns[i].more)
            return true;
    return false;
}

void cleanup_finish(struct cleanup *cleanup)
{
    cleanup->last = true;
    for (size_t i = 0; i < cleanup->count; i++)
        if (cleanup->turns[i].kind->scope == CLEANUP_SHARED)
            cleanup->turns[i].ran = false;
}

void cleanup_forget(struct cleanup *cleanup)
{
    for (size_t i = 0; i < cleanup->count; i++)
        mem_free(cleanup->turns[i].state);
    mem_free(cleanup->turns);
    *cleanup = (struct cleanup){.scopes = cleanup->scopes,
                                .host = cleanup->host,
                                .last = cleanup->last};
}
