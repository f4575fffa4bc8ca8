#include "feature/jobs/job_collisions.h"

#include "sql_statements.h"

#include <stdlib.h>

static int compare_tasks(const void *a, const void *b)
{
    return text_compare(text_of((*(struct task *const *)a)->job.unique),
                        text_of((*(struct task *const *)b)->job.unique));
}

static void index_texts(struct job_collisions *collisions)
{
    struct arena *arena = collisions->batch->env->arena;
    const size_t size = collisions->ntasks * sizeof(struct task *);

    collisions->unique = arena_alloc(arena, size);
    collisions->found = arena_alloc(arena, size);
    for (size_t i = 0; i < collisions->ntasks; i++)
        if (collisions->tasks[i].job.unique != NULL)
            collisions->unique[collisions->nunique++] = &collisions->tasks[i];
    qsort(collisions->unique, collisions->nunique, sizeof(struct task *),
          compare_tasks);
    collisions->indexed = true;
}

/* Whether the job would be waiting if it had a transaction of its own. */
static bool would_wait(const struct job_collisions *collisions,
                       const struct task *task)
{
    const struct declaration *d = collisions->batch->declaration;

    if (task->state == TASK_GONE || task->done || task->job.gave_up != NULL)
        return false;
    if (task->state != TASK_FAILED)
        return task->journal.count == 0;
    return task->snooze_us > 0 ||
           (!task->permanent &&
            (retry_policy_allows(&d->policy.retry, task->job.attempts) ||
             (d->delivery.throttles && journal_status(&task->journal) == 429)));
}

static bool is_found(const struct job_collisions *collisions,
                     const struct task *task)
{
    for (size_t i = 0; i < collisions->count; i++)
        if (collisions->found[i] == task)
            return true;
    return false;
}

static void find_text(struct job_collisions *collisions, struct text text)
{
    size_t at = 0;

    for (size_t end = collisions->nunique; at < end;) {
        size_t middle = at + (end - at) / 2;

        if (text_compare(text_of(collisions->unique[middle]->job.unique),
                         text) < 0)
            at = middle + 1;
        else
            end = middle;
    }
    for (; at < collisions->nunique &&
           text_equal(text_of(collisions->unique[at]->job.unique), text);
         at++)
        if (would_wait(collisions, collisions->unique[at]) &&
            !is_found(collisions, collisions->unique[at]))
            collisions->found[collisions->count++] = collisions->unique[at];
}

void job_collisions_find(struct job_collisions *collisions)
{
    size_t count;
    const struct typed_event *events = effects_call_typed(
        listener_effects(collisions->batch->listener), &count);

    for (size_t i = 0; collisions->ntasks > 1 && i < count; i++) {
        if (events[i].job.unique.data == NULL)
            continue;
        if (!collisions->indexed)
            index_texts(collisions);
        find_text(collisions, events[i].job.unique);
    }
}

static struct jobs jobs_of(const struct job_collisions *collisions)
{
    struct jobs jobs = {.count = 0};

    for (size_t i = 0; i < collisions->count; i++)
        job_add(&jobs, &collisions->found[i]->job,
                collisions->batch->env->arena);
    return jobs;
}

enum status job_collisions_expose(const struct job_collisions *collisions,
                                  struct diag *diag)
{
    struct jobs jobs = jobs_of(collisions);

    for (size_t i = 0; i < jobs.count; i++)
        job_set(&jobs.items[i], JOB_PENDING, 0);
    return job_store_write(collisions->batch->env, JOB_UPDATE_IF_OWNED, &jobs,
                           diag);
}

enum status job_collisions_reclaim(struct job_collisions *collisions,
                                   struct diag *diag)
{
    const struct typed_env *env = collisions->batch->env;
    struct jobs exposed = jobs_of(collisions), kept = {.count = 0};
    struct db_value ids;
    enum status status;

    if (collisions->count == 0)
        return STATUS_OK;
    ids = job_ids(&exposed, env->arena);
    status = job_store_read(env, SQL(JOB_BY_IDS, ids), &kept, diag);
    for (size_t i = 0; status == STATUS_OK && i < kept.count; i++) {
        size_t at = 0;

        while (!uuid_equal(&collisions->found[at]->job.id, &kept.items[i].id))
            at++;
        kept.items[i] = collisions->found[at]->job;
        collisions->found[at] = collisions->found[--collisions->count];
    }
    return status == STATUS_OK ? job_store_write(env, JOB_UPDATE, &kept, diag)
                               : status;
}
