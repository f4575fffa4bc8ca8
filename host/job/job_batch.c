#include "job/job_batch.h"

#include "job/job_claim.h"
#include "telemetry/span.h"

#define HANDLERS_US                                                            \
    (CLOCK_SECOND / 20) /* a transaction starts no job after this time */
#define CONFLICTS_ALONE 3
#define CONFLICTS_MAX   13

struct pass {
    struct job_batch *batch;
    struct applier applier;
    struct task **tasks;
    struct unit *units;
    bool *done;
    size_t count;
    struct failure failure;
    bool explained; /* `failure` says why the transaction failed */
};

static void fail(const struct pass *p, struct task *task)
{
    task->state = TASK_FAILED;
    task->permanent = p->failure.permanent;
    task->job.error = arena_string(p->batch->env->arena,
                                   text_of(p->failure.reason));
}

static bool is_ready(const struct task *task)
{
    return task->state == TASK_OPEN && !journal_waits(&task->journal);
}

static enum status acknowledge(const struct pass *p, struct diag *diag)
{
    const struct typed_env *env = p->batch->env;
    struct jobs jobs = {.count = 0};
    int64_t now = 0;
    enum status status = job_store_now(env, &now, diag);

    for (size_t i = 0; i < p->count; i++)
        job_set(job_add(&jobs, &p->tasks[i]->job, env->arena), JOB_DONE, now);
    if (status == STATUS_OK)
        status = db_begin(env->db, diag);
    if (status == STATUS_OK)
        status = job_store_write(env, JOB_UPDATE_IF_OWNED, &jobs, diag);
    return status == STATUS_OK ? db_flush(env->db, NULL, diag) : status;
}

static enum status run_handler(struct pass *p, size_t i,
                               enum apply_verdict *verdict, struct diag *diag)
{
    const struct job_batch *batch = p->batch;
    struct message *message = (struct message *)p->units[i].message;
    struct task *task = p->tasks[i];
    struct span span = {.tracer = NULL};
    enum status status;

    if (batch->tracer != NULL &&
        span_continue(&span, batch->tracer, SPAN_CONSUMER,
                      traceparent_get(message->metadata)))
        message->span = span.traceparent;
    listener_set_scope(batch->listener,
                       journal_begin(&task->journal, &task->job.id));
    status = p->applier.ops->apply(p->applier.self, batch->env->db, i, verdict,
                                   &p->failure, diag);
    message->span = NULL;
    if (span.tracer == NULL)
        return status;
    if (status != STATUS_OK || task->journal.suspended) {
        buffer_free(&span.json); /* the handler runs again */
        return status;
    }
    span_message(&span, &(struct span_message){
                            "process", NULL, batch->declaration->source,
                            typed_store_id(batch->env->arena, &message->id),
                            message->type});
    span_text(&span, "moontide.key", message->key);
    span_integer(&span, "moontide.attempt", task->job.attempts);
    span_end(&span, "process", task->job.listener,
             *verdict != APPLY_DONE ? p->failure.reason : NULL);
    return status;
}

static enum status run_handlers(struct pass *p, struct diag *diag)
{
    struct job_batch *batch = p->batch;
    struct db *db = batch->env->db;
    int64_t until = clock_monotonic() + HANDLERS_US;
    enum status status = p->applier.ops->begin(p->applier.self, db, p->units,
                                               p->count, 0, diag);

    memset(p->done, 0, p->count * sizeof(*p->done));
    for (size_t i = 0; status == STATUS_OK && i < p->count &&
                       (i == 0 || clock_monotonic() < until);
         i++) {
        struct task *task = p->tasks[i];
        bool fresh = task->journal.count == 0;
        enum apply_verdict verdict = APPLY_DONE;

        if (!is_ready(task) || (fresh && batch->room <= 0))
            continue;
        status = run_handler(p, i, &verdict, diag);
        batch->started += fresh;
        batch->room -= fresh && task->journal.suspended;
        if (status != STATUS_OK)
            return status;
        p->explained = verdict == APPLY_STUCK;
        if (verdict == APPLY_STUCK)
            return STATUS_FAILED;
        p->done[i] = verdict == APPLY_DONE;
        if (!p->done[i] && !task->journal.suspended)
            fail(p, task);
    }
    return status;
}

static enum status commit(struct pass *p, struct diag *diag)
{
    const struct typed_env *env = p->batch->env;
    struct jobs done = {.count = 0}, others = {.count = 0};
    enum status status;

    for (size_t i = 0; i < p->count; i++)
        job_add(p->done[i] ? &done : &others, &p->tasks[i]->job, env->arena);
    if (done.count == 0)
        return STATUS_OK;
    status = p->applier.ops->finish(p->applier.self, env->db, &p->failure,
                                    diag);
    p->explained = status == STATUS_FAILED;
    db_deadline(env->db, clock_monotonic() + p->batch->time_limit);
    if (status == STATUS_OK)
        status = db_flush(env->db, NULL, diag);
    db_deadline(env->db, 0);
    if (status == STATUS_OK)
        status = job_store_write(env, JOB_UPDATE, &others, diag);
    if (status == STATUS_OK && p->batch->declaration->delivery.ordered)
        status = job_claim_pass_keys(env, &done, diag);
    if (status == STATUS_OK)
        status = db_commit(env->db, NULL, diag);
    for (size_t i = 0; status == STATUS_OK && i < p->count; i++) {
        p->batch->completed += p->done[i];
        if (p->done[i])
            p->tasks[i]->state = TASK_GONE;
    }
    return status;
}

static void explain(struct pass *p, enum status status, const struct diag *diag)
{
    const char *where = p->applier.ops->where(p->applier.self,
                                              db_failed_tag(p->batch->env->db));
    const char *class = status == STATUS_FAILED ? "timeout" : "sql";

    if (status == STATUS_UNIQUE || !applier_is_fault(status))
        class = status_word(status);
    failure_set(&p->failure, false, class, "%s%s%s", where,
                *where != '\0' ? ": " : "", diag->message);
}

static enum status run(struct pass *p, struct diag *diag);

static enum status run_halves(const struct pass *p, struct diag *diag)
{
    struct pass half = *p;
    enum status status;

    half.count = p->count / 2;
    status = run(&half, diag);
    half.tasks += half.count;
    half.units += half.count;
    half.count = p->count - half.count;
    return status == STATUS_OK ? run(&half, diag) : status;
}

static enum status run(struct pass *p, struct diag *diag)
{
    struct task *first = p->tasks[0];
    struct db *db = p->batch->env->db;
    enum status status;

    if (p->count > 1 && first->conflicts >= CONFLICTS_ALONE)
        return run_halves(p, diag);
    status = acknowledge(p, diag);
    if (status != STATUS_OK) {
        db_rollback(db);
        return status;
    }
    p->explained = false;
    status = run_handlers(p, diag);
    if (status == STATUS_OK)
        status = commit(p, diag);
    if (status != STATUS_OK && !p->explained)
        explain(p, status, diag);
    db_rollback(db);
    p->applier.ops->end(p->applier.self);
    if ((status == STATUS_CONFLICT || status == STATUS_LOST) &&
        ++first->conflicts >= CONFLICTS_MAX)
        fail(p, first);
    if (!applier_is_fault(status))
        return status;
    if (p->count > 1)
        return run_halves(p, diag);
    if (!first->journal.suspended)
        fail(p, first);
    return STATUS_OK;
}

enum status job_batch_run(struct job_batch *batch, struct task *tasks,
                          size_t count, struct diag *diag)
{
    struct arena *arena = batch->env->arena;
    struct pass p = {
        .batch = batch,
        .applier = listener_applier(batch->listener),
        .tasks = arena_alloc(arena, count * sizeof(void *)),
        .units = arena_alloc(arena, count * sizeof(*p.units)),
        .done = arena_alloc(arena, count * sizeof(*p.done)),
    };
    struct jobs ready = {.count = 0};
    struct typed_event *events;
    enum status status;

    for (size_t i = 0; i < count; i++) {
        p.tasks[ready.count] = &tasks[i];
        if (is_ready(&tasks[i]))
            job_add(&ready, &tasks[i].job, arena);
    }
    status = job_store_events(batch->env, &ready, &events, diag);
    for (size_t i = 0; status == STATUS_OK && i < ready.count; i++) {
        if (events[i].error != NULL) {
            failure_set(&p.failure, true, "decode", "%s", events[i].error);
            fail(&p, p.tasks[i]);
            continue;
        }
        p.tasks[p.count] = p.tasks[i];
        p.units[p.count++] = (struct unit){.message = &events[i].message,
                                           .key = events[i].message.key,
                                           .attempt = ready.items[i].attempts};
    }
    return status == STATUS_OK && p.count > 0 ? run(&p, diag) : status;
}
