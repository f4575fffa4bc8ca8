#include "feature/jobs/job_batch.h"

#include "base/telemetry/span.h"
#include "driver/db/db_cluster.h"
#include "driver/db/db_meter.h"
#include "driver/db/db_script_limit.h"
#include "feature/jobs/job_collisions.h"
#include "feature/jobs/job_commit.h"
#include "feature/jobs/job_error.h"
#include "feature/jobs/job_failing.h"
#include "feature/jobs/job_input.h"
#include "store/topic/notify.h"

/* A transaction starts no further job after running this long. */
#define HANDLERS_US (CLOCK_SECOND / 20)
/* A step starts no further transaction after running this long. */
#define STEP_US (CLOCK_SECOND / 2)
/* A lock wait that fails after at least this duration is treated as a long
 * wait. */
#define LONG_WAIT_US (CLOCK_SECOND / 5)
/* For this duration after a long lock wait, further lock waits are kept
 * short. */
#define SHORT_WAITS_US (2 * CLOCK_SECOND)
#define LOSSES_ALONE   3
#define LOSSES_MAX     13

/* What the transactions of one step share. */
struct step {
    int64_t until; /* monotonic; the end of the step */
    bool decided;  /* the step has decided the outcome of a job */
    struct job_collisions collisions;
    struct pass *unread; /* all ready jobs, until their input is loaded */
    struct job_commit commit;
};

struct pass {
    struct job_batch *batch;
    struct step *step;
    struct applier applier;
    struct task **tasks;
    struct unit *units;
    size_t count;
    struct failure failure;
    bool explained; /* `failure` says why the transaction failed */
};

/* No attempt of a call starts once its step has stopped waiting. One that has
 * started continues, because the saga must learn its outcome. */
static bool is_obsolete(const struct task *task)
{
    return task->call != NULL && (task->call->message.payload.data == NULL ||
                                  (!task->started && !task->call->open));
}

/* A job that only waits, for example for the tag index, uses no attempt. */
static int64_t snooze_of(const struct pass *p, const struct job *job)
{
    if (!p->failure.waits || p->failure.snooze_us > 0 || job->gave_up != NULL)
        return p->failure.snooze_us;
    return failure_class_is(p->failure.class, FAILURE_CONFIG)
               ? failure_config_delay(job->attempted_at - job->created_at)
               : CLOCK_SECOND;
}

static void fail(const struct pass *p, struct task *task)
{
    p->step->decided = true;
    task->state = TASK_FAILED;
    /* A call only gives up if a retry could repeat it under another key. */
    task->permanent = p->failure.permanent &&
                      (task->call == NULL || task->journal.unsafe != NULL);
    task->snooze_us = snooze_of(p, &task->job);
    job_error_fail(&task->job, &p->failure, journal_confirmed(&task->journal),
                   p->batch->env->arena);
}

/* Completes a task. If it did not repeat all requests of an earlier attempt,
 * this only logs a warning, because a retry may skip a call on purpose. */
static void complete(const struct pass *p, struct task *task)
{
    int before = task->job.gave_up == NULL ? task->job.confirmed_calls : 0;

    task->state = TASK_GONE;
    journal_complete(&task->journal);
    p->batch->completed += task->job.gave_up == NULL;
    if (before > journal_confirmed(&task->journal) && !is_obsolete(task))
        log_write(
            p->batch->log, LOG_WARN,
            &(struct log_about){.consumer = task->job.listener, .every = true},
            "job %s completed without repeating all %d requests that "
            "succeeded in an earlier attempt; their results may not be "
            "recorded",
            typed_store_id(p->batch->env->arena, &task->job.id).data, before);
}

bool job_batch_is_ready(const struct task *task)
{
    if (task->state == TASK_LOCKED)
        return clock_monotonic() >= task->resume_at;
    return task->state == TASK_OPEN && !journal_waits(&task->journal);
}

/* A job can expire while those before it run. It then returns to the queue,
 * and its next claim fails it. */
static bool has_expired(const struct pass *p, const struct task *task)
{
    const struct typed_env *env = p->batch->env;
    int64_t now;

    return !task->started && task->job.gave_up == NULL &&
           db_clock_known(env->db, &now) &&
           job_is_expired(&task->job, p->batch->declaration,
                          clock_shift(env->clock, now));
}

static bool may_run(const struct pass *p, const struct task *task)
{
    return job_batch_is_ready(task) &&
           (task->journal.count > 0 ||
            (p->batch->room > 0 && !has_expired(p, task)));
}

/* Chooses how long to wait for locks. One transaction often blocks many jobs,
 * and each wait delays the remaining jobs. */
static enum db_wait lock_wait(const struct pass *p)
{
    if (clock_monotonic() < *p->batch->short_waits_until)
        return DB_WAIT_LEAST;
    return p->count > 1 ? DB_WAIT_YIELD : DB_WAIT_BRIEF;
}

static enum status load_units(struct pass *p, struct diag *diag)
{
    struct typed_event *events;
    enum status status = job_input_load(p->batch, p->tasks, p->count, &events,
                                        diag);

    p->step->unread = NULL;
    for (size_t i = 0; status == STATUS_OK && i < p->count; i++) {
        p->units[i] = (struct unit){.message = &events[i].message,
                                    .key = events[i].message.key,
                                    .attempt = p->tasks[i]->job.attempts};
        if (events[i].error == NULL)
            continue;
        failure_set(&p->failure, true, "decode", "%s", events[i].error);
        fail(p, p->tasks[i]);
    }
    return status;
}

static enum status acknowledge(const struct pass *p, struct diag *diag)
{
    const struct typed_env *env = p->batch->env;
    struct jobs jobs = {.count = 0};
    int64_t now = 0;
    enum status status = job_store_now(env, &now, diag);

    for (size_t i = 0; i < p->count; i++) {
        struct job *job = job_add(&jobs, &p->tasks[i]->job, env->arena);

        job_set(job, JOB_DONE, now);
        if (job->lock_waits > 0)
            job_error_set(job, NULL);
        if (job->gave_up != NULL)
            job_failing_end(job, now);
    }
    if (status == STATUS_OK && !db_in_transaction(env->db))
        status = db_begin(env->db, diag);
    if (status == STATUS_OK)
        status = job_store_write(env, JOB_UPDATE_IF_OWNED, &jobs, diag);
    if (status == STATUS_OK)
        status = db_lock_wait(env->db, lock_wait(p), diag);
    if (status == STATUS_OK && p->step->unread != NULL)
        return load_units(p->step->unread, diag);
    return status == STATUS_OK ? db_flush(env->db, NULL, diag) : status;
}

static struct effects_scope begin_run(const struct pass *p, struct task *task)
{
    const struct job *job = &task->job;
    struct effects_scope scope = journal_begin(
        &task->journal, p->batch->calls, &task->delivery_id, p->count == 1);

    scope.gave_up = job->gave_up;
    scope.replayed_at = task->call == NULL ? job->retried_at : 0;
    scope.answer = task->call != NULL ? &task->call->answer : NULL;
    return scope;
}

static enum status run_handler(struct pass *p, size_t i,
                               enum apply_verdict *verdict, struct diag *diag)
{
    const struct job_batch *batch = p->batch;
    struct message *message = (struct message *)p->units[i].message;
    struct task *task = p->tasks[i];
    char parent[TRACEPARENT_SIZE];
    struct span span = {.tracer = NULL};
    struct meter *meter = db_meter(batch->env->db);
    enum meter_item phase;
    enum status status;

    if (batch->tracer != NULL &&
        span_continue(&span, batch->tracer, SPAN_CONSUMER,
                      traceparent_get(message->metadata, parent)))
        message->span = span.traceparent;
    listener_set_scope(batch->listener, begin_run(p, task));
    phase = meter_enter(meter, METER_LUA);
    status = p->applier.ops->apply(p->applier.self, batch->env->db, i, verdict,
                                   &p->failure, diag);
    meter_enter(meter, phase);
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

/* A batch that cannot yield at once would hold one job's locks while it waits
 * for those of another job. */
static bool may_deadlock(const struct job_batch *batch)
{
    return (db_abilities(batch->env->db) & DB_ALWAYS_WAITS) != 0 &&
           batch->declaration->delivery.batch == 0 &&
           listener_may_lock(batch->listener);
}

static enum status run_handlers(struct pass *p, struct diag *diag)
{
    struct job_batch *batch = p->batch;
    struct db *db = batch->env->db;
    int64_t until = clock_monotonic() + HANDLERS_US;
    enum status status = p->applier.ops->begin(p->applier.self, db, p->units,
                                               p->count, 0, diag);

    for (size_t i = 0; status == STATUS_OK && i < p->count &&
                       p->step->collisions.count == 0 &&
                       (i == 0 || (clock_monotonic() < until &&
                                   !batch->isolates && !db_is_crowded(db)));
         i++) {
        struct task *task = p->tasks[i];
        bool fresh = task->journal.count == 0;
        enum apply_verdict verdict = APPLY_DONE;

        if (!may_run(p, task))
            continue;
        task->state = TASK_OPEN;
        task->done = is_obsolete(task);
        if (task->done)
            continue;
        status = run_handler(p, i, &verdict, diag);
        batch->started += !task->started;
        task->started = true;
        batch->room -= fresh && task->journal.suspended &&
                       task->journal.count > 0;
        batch->called |= task->journal.reached > 0;
        batch->blocked |= task->journal.blocks;
        batch->isolates |= task->journal.blocks || may_deadlock(batch);
        if (status != STATUS_OK)
            return status;
        p->explained = verdict == APPLY_STUCK ||
                       (verdict == APPLY_FAILED &&
                        p->failure.blame == BLAME_HOST);
        if (p->explained)
            return STATUS_FAILED;
        task->done = verdict == APPLY_DONE;
        if (task->done)
            job_collisions_find(&p->step->collisions);
        else if (!task->journal.suspended)
            fail(p, task);
    }
    return status;
}

static enum status queue_answers(const struct pass *p, struct diag *diag)
{
    const struct typed_env *env = p->batch->env;
    enum status status = STATUS_OK;
    bool any = false;

    for (size_t i = 0; status == STATUS_OK && i < p->count; i++) {
        const struct task *task = p->tasks[i];

        if (!task->done || task->call == NULL || is_obsolete(task))
            continue;
        status = job_calls_answer(env, task->call, diag);
        any = true;
    }
    return status == STATUS_OK && any && env->notify
               ? notify_send(env->db, diag)
               : status;
}

static enum status commit(struct pass *p, struct diag *diag)
{
    const struct typed_env *env = p->batch->env;
    struct job_collisions *collisions = &p->step->collisions;
    struct jobs done = {.count = 0}, others = {.count = 0};
    const bool cut = collisions->count > 0;
    enum status status;

    for (size_t i = 0; i < p->count; i++)
        job_add(p->tasks[i]->done ? &done : &others, &p->tasks[i]->job,
                env->arena);
    if (done.count == 0) {
        job_commit_keys(&p->step->commit, &others);
        return STATUS_OK;
    }
    status = job_store_write(env, JOB_UPDATE, &others, diag);
    if (status == STATUS_OK)
        status = job_collisions_expose(collisions, diag);
    p->failure.reason[0] = '\0';
    if (status == STATUS_OK)
        status = p->applier.ops->finish(p->applier.self, env->db, &p->failure,
                                        diag);
    p->explained = status == STATUS_FAILED && p->failure.reason[0] != '\0';
    if (status == STATUS_OK)
        status = queue_answers(p, diag);
    if (status == STATUS_OK)
        status = job_commit_done(&p->step->commit, &done, diag);
    if (status != STATUS_OK)
        return status;
    p->step->decided = true;
    for (size_t i = 0; i < p->count; i++)
        if (p->tasks[i]->done)
            complete(p, p->tasks[i]);
    for (size_t i = 0; i < collisions->count; i++)
        collisions->found[i]->state = TASK_GONE;
    /* The other half of a split batch must not overtake the jobs that this
     * transaction has left out. */
    if (cut)
        p->step->until = 0;
    return STATUS_OK;
}

static void explain(struct pass *p, enum status status, const struct diag *diag)
{
    const int64_t tag = p->step->commit.failed_tag;
    const char *where = p->applier.ops->where(
        p->applier.self, tag >= 0 ? tag : db_failed_tag(p->batch->env->db));

    failure_of_statement(&p->failure,
                         applier_is_fault(status) ? failure_class(status)
                                                  : status_word(status),
                         where, diag);
}

static enum status run(struct pass *p, struct diag *diag);

static enum status run_halves(const struct pass *p, struct diag *diag)
{
    struct pass half = *p;
    enum status status;

    p->step->commit.poll = NULL;
    half.count = p->count / 2;
    status = run(&half, diag);
    half.tasks += half.count;
    half.units += half.count;
    half.count = p->count - half.count;
    return status == STATUS_OK ? run(&half, diag) : status;
}

static void postpone(const struct pass *p, struct task *task, bool counts)
{
    const char *cause = strchr(p->failure.reason, ' ') + 1;
    int64_t delay = job_error_postpone(&task->job, cause, counts,
                                       p->batch->env->arena);

    p->step->decided = true;
    task->state = TASK_LOCKED;
    task->resume_at = clock_monotonic() + delay;
    if (delay == 0)
        fail(p, task);
}

/* Runs the jobs in one transaction. Sets *blamed if one of the jobs caused the
 * returned error. */
static enum status transact(struct pass *p, bool *blamed, struct diag *diag)
{
    struct db *db = p->batch->env->db;
    enum status status = acknowledge(p, diag);
    bool began = status == STATUS_OK;

    p->explained = p->step->commit.repeats = false;
    p->step->commit.failed_tag = -1;
    db_script_limit(db, p->batch->time_limit);
    if (began)
        status = run_handlers(p, diag);
    if (status == STATUS_OK)
        status = commit(p, diag);
    db_script_limit(db, 0);
    if (began && status != STATUS_OK && !p->explained)
        explain(p, status, diag);
    db_rollback(db);
    p->step->collisions.count = 0;
    for (size_t i = 0; i < p->count; i++)
        p->tasks[i]->done = false;
    if (began)
        p->applier.ops->end(p->applier.self);
    if (began && applier_is_fault(status) &&
        failure_check_blame(&p->failure, diag) != STATUS_OK)
        status = diag->status;
    if (began && status == STATUS_LOST && !db_is_fenced(db) &&
        ++p->tasks[0]->losses >= LOSSES_MAX)
        fail(p, p->tasks[0]);
    *blamed = began && (status == STATUS_CONFLICT || applier_is_fault(status));
    return status;
}

static enum status run(struct pass *p, struct diag *diag)
{
    struct job_batch *batch = p->batch;
    struct task *first = p->tasks[0];
    int64_t began = clock_monotonic();
    size_t size = (size_t)batch->declaration->delivery.batch;
    bool blamed;
    enum status status;

    if ((p->step->decided && began >= p->step->until) ||
        (p->count == 1 && !may_run(p, first)))
        return STATUS_OK;
    if (p->count > 1 && (batch->isolates || first->losses >= LOSSES_ALONE ||
                         (size > 0 && p->count > size)))
        return run_halves(p, diag);
    status = transact(p, &blamed, diag);
    if (p->step->commit.repeats)
        status = transact(p, &blamed, diag);
    if (status != STATUS_OK && !blamed)
        return status;
    if (status == STATUS_CONFLICT && began >= *batch->short_waits_until &&
        clock_monotonic() - began >= LONG_WAIT_US)
        *batch->short_waits_until = clock_monotonic() + SHORT_WAITS_US;
    if (p->count > 1)
        return blamed || batch->isolates ? run_halves(p, diag) : STATUS_OK;
    if (status == STATUS_CONFLICT && first->state == TASK_OPEN)
        postpone(p, first, !db_cluster_is_conflict(diag));
    else if (blamed && first->state == TASK_OPEN && !first->journal.suspended)
        fail(p, first);
    return STATUS_OK;
}

enum status job_batch_run(struct job_batch *batch, struct task *tasks,
                          size_t count, struct diag *diag)
{
    struct arena *arena = batch->env->arena;
    struct step step = {
        .until = clock_monotonic() + STEP_US,
        .collisions = {.batch = batch, .tasks = tasks, .ntasks = count},
        .commit = {.batch = batch,
                   .collisions = &step.collisions,
                   .poll = batch->poll}};
    struct pass p = {
        .batch = batch,
        .step = &step,
        .applier = listener_applier(batch->listener),
        .tasks = arena_alloc(arena, count * sizeof(void *)),
        .units = arena_alloc(arena, count * sizeof(*p.units)),
    };
    enum status status;

    for (size_t i = 0; i < count; i++)
        if (job_batch_is_ready(&tasks[i]))
            p.tasks[p.count++] = &tasks[i];
    step.unread = &p;
    status = p.count > 0 ? run(&p, diag) : STATUS_OK;
    return db_in_transaction(batch->env->db)
               ? db_end(batch->env->db, status, diag)
               : status;
}
