#include "feature/jobs/job_input.h"

/* on_failed has its own delivery id, so that its idempotency keys differ from
 * those of the handler. */
static struct uuid delivery_id_of_job(const struct typed_env *env,
                                      const struct job *job)
{
    const struct uuid id = job_delivery_id(job, env->installation);

    return job->gave_up != NULL ? uuid_v5(&id, TEXT_LITERAL("on_failed")) : id;
}

/* on_failed must also learn of a job whose event is unreadable. */
static void replace_unreadable(struct typed_event *event, const struct job *job)
{
    if (event->error == NULL && (event->type != NULL || job->gave_up == NULL))
        return;
    event->message.type = text_of(job->type);
    event->message.key = text_of(job->key);
    event->message.payload = TEXT_LITERAL("{}");
    if (job->gave_up != NULL)
        event->error = NULL;
}

enum status job_input_load(const struct job_batch *batch, struct task **tasks,
                           size_t count, struct typed_event **events,
                           struct diag *diag)
{
    const struct typed_env *env = batch->env;
    struct uuid *ids = arena_alloc(env->arena, count * sizeof(*ids));
    struct jobs jobs = {.count = 0};
    struct job_call *steps = NULL;
    const char **calls;
    size_t nids = 0;
    enum status status;

    for (size_t i = 0; i < count; i++) {
        job_add(&jobs, &tasks[i]->job, env->arena);
        tasks[i]->delivery_id = delivery_id_of_job(env, &tasks[i]->job);
        if (batch->expects_calls && tasks[i]->journal.nkeys == 0)
            ids[nids++] = tasks[i]->delivery_id;
    }
    status = call_store_queue_read(batch->calls, ids, nids, env->arena, &calls,
                                   diag);
    if (status == STATUS_OK)
        status = job_store_events(env, &jobs, events, diag);
    if (status == STATUS_OK && batch->declaration->delivery.saga != NULL)
        status = job_calls_load(env, &jobs, &steps, diag);
    if (status == STATUS_OK)
        status = db_flush(env->db, NULL, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        tasks[i]->call = steps != NULL ? &steps[i] : NULL;
        if (steps != NULL)
            (*events)[i].message = steps[i].message;
        else
            replace_unreadable(&(*events)[i], &tasks[i]->job);
        if (calls != NULL && tasks[i]->journal.nkeys == 0)
            journal_add_keys(&tasks[i]->journal, &tasks[i]->delivery_id,
                             *calls++);
    }
    return status;
}
