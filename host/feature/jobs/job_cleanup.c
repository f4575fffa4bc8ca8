/* Deletes finished jobs and typed events when their retention ends. */
#include "app/typed_events.h"
#include "base/memory.h"
#include "feature/jobs/host_jobs.h"
#include "feature/jobs/job_upkeep.h"

struct cursors {
    char version[DIGEST_LEN + 1]; /* of the scripts */
    struct typed_page pages[];    /* per event type */
};

static enum status expire_jobs(struct cleanup_batch *b,
                               const struct typed_env *env, struct diag *diag)
{
    struct cursors *cursors = b->turn->state;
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
                env, type, now - keep, &cursors->pages[i], &b->more, diag);
    }
    return status;
}

static enum status jobs_and_events(struct cleanup_batch *b, struct diag *diag)
{
    struct cursors *cursors = b->turn->state;
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(b->app, b->app->script,
                                                  &arena);
    enum status status;

    if (!typed_uses_jobs(env.types))
        return STATUS_OK;
    if (cursors == NULL || strcmp(cursors->version, env.version) != 0) {
        mem_free(cursors);
        b->turn->state = cursors = mem_alloc(
            sizeof(*cursors) + env.types->count * sizeof(*cursors->pages));
        memcpy(cursors->version, env.version, sizeof(cursors->version));
    }
    status = expire_jobs(b, &env, diag);
    arena_free(&arena);
    return status;
}

const struct cleanup_kind host_jobs_cleanup = {
    "jobs and typed events", jobs_and_events, CLEANUP_SCRIPTS, 2, false};
