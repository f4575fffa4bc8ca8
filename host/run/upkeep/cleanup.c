#include "run/upkeep/cleanup.h"

#include "app/optional_tables.h"
#include "app/typed_events.h"
#include "base/backoff.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "feature/inbox/inboxes.h"
#include "feature/jobs/job_upkeep.h"
#include "model/aggregate/command_digest.h"
#include "model/aggregate/command_results.h"
#include "model/saga/saga_retention.h"

#include <stdlib.h>

/* One batch of one kind. */
struct batch {
    struct cleanup *cleanup;
    struct application *app;
    const struct settings *settings;
    bool first; /* of its turn */
    bool more;
};

static enum status captured_events(struct batch *b, struct diag *diag)
{
    return retainer_step(&b->cleanup->retainer, b->app, b->first,
                         b->cleanup->last, &b->more, diag);
}

/* Digests may remain from a time when the application was strict. */
static enum status command_digests(struct batch *b, int64_t before,
                                   struct diag *diag)
{
    int64_t deleted = 0;
    enum status status = STATUS_OK;

    if (optional_tables_can_read(b->app, TABLE_COMMAND_DIGESTS))
        status = command_digests_expire(b->app->db, b->app->catalog, before,
                                        SIZE(CLEANUP_BATCH), &deleted, diag);
    b->more |= deleted >= SIZE(CLEANUP_BATCH);
    /* Only a strict application needs privileges on the table. */
    return status == STATUS_PERMANENT && diag->denied ? STATUS_OK : status;
}

static enum status command_results(struct batch *b, struct diag *diag)
{
    int64_t clock, deleted = 0;
    enum status status = application_clock(b->app, &clock, diag);

    if (status == STATUS_OK)
        status = command_results_expire(b->app->db, b->app->catalog,
                                        clock - b->settings->commands_keep_us,
                                        SIZE(CLEANUP_BATCH), &deleted, diag);
    b->more = deleted >= SIZE(CLEANUP_BATCH);
    return status == STATUS_OK
               ? command_digests(b, clock - b->settings->commands_keep_us, diag)
               : status;
}

static enum status completed_sagas(struct batch *b, struct diag *diag)
{
    struct application *app = b->app;
    size_t count = 0;
    int64_t clock;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = application_clock(app, &clock, diag);
    if (status == STATUS_OK)
        status = saga_retention_delete(app->db, app->catalog,
                                       &b->settings->names,
                                       clock - b->settings->sagas_keep_us,
                                       SIZE(CLEANUP_SAGA_BATCH), &count, diag);
    if (status == STATUS_OK)
        status = db_commit(app->db, NULL, diag);
    db_rollback(app->db);
    b->more = count == SIZE(CLEANUP_SAGA_BATCH);
    /* Only an application with sagas needs privileges on their tables. */
    return status == STATUS_PERMANENT && diag->denied && count == 0 ? STATUS_OK
                                                                    : status;
}

static enum status stack_traces(struct batch *b, struct diag *diag)
{
    struct application *app = b->app;
    struct trace_sweep *sweep = &b->cleanup->sweep;
    bool usable = app->has_failure_traces || !b->first;
    enum status status = STATUS_OK;

    /* A supervisor has not prepared the tables of the scripts. */
    if (!usable)
        status = optional_tables_try(app, TABLE_BIT(TABLE_FAILURE_TRACES),
                                     &usable, diag);
    if (b->first)
        *sweep = (struct trace_sweep){.owner = TRACE_OF_MESSAGE};
    while (status == STATUS_OK && usable && sweep->owner < TRACE_OWNERS) {
        enum trace_owner owner = sweep->owner;

        if (optional_tables_can_read(app, failure_trace_owner_table(owner)))
            status = failure_trace_sweep(app->db, app->catalog, sweep,
                                         SIZE(CLEANUP_BATCH), diag);
        else
            *sweep = (struct trace_sweep){.owner = owner + 1};
        if (sweep->owner == owner)
            break;
    }
    b->more = usable && sweep->owner < TRACE_OWNERS;
    return status;
}

static enum status inbox_ids(struct batch *b, struct diag *diag)
{
    const struct inbox_env env = inboxes_env(b->app);
    const int64_t count = (int64_t)script_inboxes(b->app->script)->count;

    if (count == 0 || b->settings->inbox_keep_us == 0)
        return STATUS_OK;
    /* The limit exceeds the number of messages that one step can receive, so
     * that message ids expire faster than they arrive. */
    return inbox_expire(&env, b->settings->inbox_keep_us,
                        SIZE(CLEANUP_BATCH) + count * b->settings->inbox_batch,
                        &b->more, diag);
}

static enum status expire_jobs(struct batch *b, const struct typed_env *env,
                               struct diag *diag)
{
    const int64_t jobs_us = b->settings->jobs_keep_us;
    struct job_heads heads = {.count = 0};
    int64_t now;
    enum status status = job_store_now(env, &now, diag);

    if (status == STATUS_OK && jobs_us > 0)
        status = job_store_heads(env, &heads, diag);
    for (size_t i = 0; status == STATUS_OK && i < heads.count; i++)
        status = job_upkeep_expire_jobs(env, heads.items[i].listener,
                                        now - jobs_us, &b->more, diag);
    for (size_t i = 0; status == STATUS_OK && i < env->types->count; i++) {
        const struct event_type *type = &env->types->items[i];
        int64_t keep = type->recorded ? b->settings->recorded_keep_us : jobs_us;

        arena_reset(env->arena);
        if (keep > 0 && typed_is_stored(env->types, type))
            status = job_upkeep_expire_events(
                env, type, now - keep, &b->cleanup->pages[i], &b->more, diag);
    }
    return status;
}

static enum status jobs_and_events(struct batch *b, struct diag *diag)
{
    struct cleanup *cleanup = b->cleanup;
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(b->app, b->app->script,
                                                  &arena);
    bool stores = false;
    enum status status;

    for (size_t i = 0; i < env.types->count; i++)
        stores |= typed_is_stored(env.types, &env.types->items[i]);
    if (!stores)
        return STATUS_OK;
    if (strcmp(cleanup->version, env.version) != 0) {
        mem_free(cleanup->pages);
        cleanup->pages = mem_alloc(env.types->count * sizeof(*cleanup->pages));
        memcpy(cleanup->version, env.version, sizeof(cleanup->version));
    }
    status = expire_jobs(b, &env, diag);
    arena_free(&arena);
    return status;
}

/* A relay deletes between two of its batches, and reports its own errors. */
static enum status sent_messages(struct batch *b, struct diag *diag)
{
    const struct publishing *publishing = b->cleanup->publishing;

    (void)diag;
    for (size_t i = 0; i < publishing->count; i++)
        if (publishing->lanes[i].relay != NULL)
            relay_prune_soon(publishing->lanes[i].relay);
    return STATUS_OK;
}

static const struct {
    const char *what;
    enum status (*run)(struct batch *, struct diag *);
    enum cleanup_scope scope;
    int seconds;
    bool yields; /* busy consumers double the interval, and delay batches */
} KINDS[CLEANUP_KINDS] = {
    {"captured events", captured_events, CLEANUP_SHARED, 10, true},
    {"command results", command_results, CLEANUP_SHARED, 60, true},
    {"stack traces", stack_traces, CLEANUP_SHARED, 3600, true},
    {"completed sagas", completed_sagas, CLEANUP_SHARED, 60, false},
    {"inbox rows", inbox_ids, CLEANUP_SCRIPTS, 60, false},
    {"jobs and typed events", jobs_and_events, CLEANUP_SCRIPTS, 2, false},
    {"sent messages", sent_messages, CLEANUP_SCRIPTS, 10, false},
};

static bool is_due(const struct cleanup *cleanup, size_t kind, int64_t now,
                   bool busy)
{
    const struct cleanup_turn *turn = &cleanup->turns[kind];
    const int64_t pause = KINDS[kind].seconds * CLOCK_SECOND;

    if ((cleanup->scopes & KINDS[kind].scope) == 0)
        return false;
    if (busy && KINDS[kind].yields)
        return now - turn->ran_at >= 2 * pause;
    return turn->more || !turn->ran || llabs(now - turn->ran_at) >= pause;
}

enum status cleanup_step(struct cleanup *cleanup, struct application *app,
                         int64_t now, bool busy, struct diag *diag)
{
    for (size_t i = 0; i < CLEANUP_KINDS; i++) {
        struct cleanup_turn *turn = &cleanup->turns[i];
        struct batch batch = {cleanup, app, app->settings, !turn->more, false};
        enum status status;

        if (!is_due(cleanup, i, now, busy))
            continue;
        status = KINDS[i].run(&batch, diag);
        if (backoff_helps(status) || (status != STATUS_OK && cleanup->last &&
                                      KINDS[i].scope == CLEANUP_SHARED))
            return status;
        if (status != STATUS_OK)
            log_write(&app->log, LOG_WARN, NULL, "cannot delete expired %s: %s",
                      KINDS[i].what, diag->message);
        turn->ran = true;
        turn->more = batch.more && status == STATUS_OK;
        if (!turn->more)
            turn->ran_at = now;
    }
    return STATUS_OK;
}

bool cleanup_has_more(const struct cleanup *cleanup)
{
    for (size_t i = 0; i < CLEANUP_KINDS; i++)
        if (cleanup->turns[i].more)
            return true;
    return false;
}

void cleanup_finish(struct cleanup *cleanup)
{
    cleanup->last = true;
    /* A sweep reads every stack trace, so one per run is enough. */
    for (size_t i = 0; i < CLEANUP_KINDS; i++)
        if (KINDS[i].scope == CLEANUP_SHARED && KINDS[i].run != stack_traces)
            cleanup->turns[i].ran = false;
}

void cleanup_forget(struct cleanup *cleanup)
{
    mem_free(cleanup->pages);
    *cleanup = (struct cleanup){.scopes = cleanup->scopes,
                                .publishing = cleanup->publishing,
                                .last = cleanup->last};
}
