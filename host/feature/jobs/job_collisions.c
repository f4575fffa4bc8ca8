#include "feature/jobs/job_collisions.h"

#include "model/typed/job_detail.h"
#include "sql_statements.h"

#include <stdlib.h>

static int compare_tasks(const void *a, const void *b)
{
    return text_compare(text_of((*(struct task *const *)a)->job.unique),
                        text_of((*(struct task *const *)b)->job.unique));
}

static enum status load(struct job_collisions *r, struct diag *diag)
{
    const struct typed_env *env = r->batch->env;
    struct jobs jobs = {.count = 0};
    enum status status;

    for (size_t i = 0; i < r->ntasks; i++)
        job_add(&jobs, &r->tasks[i].job, env->arena);
    /* The query sends the handlers' queued statements. */
    db_deadline(env->db, clock_monotonic() + r->batch->time_limit);
    status = job_detail_load(env, &jobs, diag);
    db_deadline(env->db, 0);
    if (status != STATUS_OK)
        return status;
    r->unique = arena_alloc(env->arena, r->ntasks * sizeof(struct task *));
    r->found = arena_alloc(env->arena, r->ntasks * sizeof(struct task *));
    for (size_t i = 0; i < r->ntasks; i++) {
        r->tasks[i].job.unique = jobs.items[i].unique;
        if (jobs.items[i].unique != NULL)
            r->unique[r->nunique++] = &r->tasks[i];
    }
    qsort(r->unique, r->nunique, sizeof(struct task *), compare_tasks);
    r->loaded = true;
    return STATUS_OK;
}

/* Whether the job would be waiting if it had a transaction of its own. */
static bool would_wait(const struct job_collisions *r, const struct task *task)
{
    const struct declaration *d = r->batch->declaration;

    if (task->state == TASK_GONE || task->done || task->job.gave_up != NULL)
        return false;
    if (task->state != TASK_FAILED)
        return task->journal.count == 0;
    return task->snooze_us > 0 ||
           (!task->permanent &&
            (retry_policy_allows(&d->policy.retry, task->job.attempts) ||
             (d->delivery.throttles && journal_status(&task->journal) == 429)));
}

static bool is_found(const struct job_collisions *r, const struct task *task)
{
    for (size_t i = 0; i < r->count; i++)
        if (r->found[i] == task)
            return true;
    return false;
}

static void find_text(struct job_collisions *r, struct text text)
{
    size_t at = 0;

    for (size_t end = r->nunique; at < end;) {
        size_t middle = at + (end - at) / 2;

        if (text_compare(text_of(r->unique[middle]->job.unique), text) < 0)
            at = middle + 1;
        else
            end = middle;
    }
    for (; at < r->nunique &&
           text_equal(text_of(r->unique[at]->job.unique), text);
         at++)
        if (would_wait(r, r->unique[at]) && !is_found(r, r->unique[at]))
            r->found[r->count++] = r->unique[at];
}

enum status job_collisions_find(struct job_collisions *r, struct diag *diag)
{
    size_t count;
    const struct typed_event *events = effects_call_typed(
        listener_effects(r->batch->listener), &count);

    for (size_t i = 0; r->ntasks > 1 && i < count; i++) {
        enum status status;

        if (events[i].job.unique.data == NULL)
            continue;
        status = r->loaded ? STATUS_OK : load(r, diag);
        if (status != STATUS_OK)
            return status;
        find_text(r, events[i].job.unique);
    }
    return STATUS_OK;
}

static struct jobs jobs_of(const struct job_collisions *r)
{
    struct jobs jobs = {.count = 0};

    for (size_t i = 0; i < r->count; i++)
        job_add(&jobs, &r->found[i]->job, r->batch->env->arena);
    return jobs;
}

enum status job_collisions_expose(const struct job_collisions *r,
                                  struct diag *diag)
{
    struct jobs jobs = jobs_of(r);

    for (size_t i = 0; i < jobs.count; i++)
        job_set(&jobs.items[i], JOB_PENDING, 0);
    return job_store_write(r->batch->env, JOB_UPDATE_IF_OWNED, &jobs, diag);
}

enum status job_collisions_reclaim(struct job_collisions *r, struct diag *diag)
{
    const struct typed_env *env = r->batch->env;
    struct jobs exposed = jobs_of(r), kept = {.count = 0};
    struct db_value ids;
    enum status status;

    if (r->count == 0)
        return STATUS_OK;
    ids = job_ids(&exposed, env->arena);
    status = job_store_read(env, SQL(JOB_BY_IDS, ids), &kept, diag);
    for (size_t i = 0; status == STATUS_OK && i < kept.count; i++) {
        size_t at = 0;

        while (!uuid_equal(&r->found[at]->job.id, &kept.items[i].id))
            at++;
        kept.items[i] = r->found[at]->job;
        r->found[at] = r->found[--r->count];
    }
    return status == STATUS_OK ? job_store_write(env, JOB_UPDATE, &kept, diag)
                               : status;
}
