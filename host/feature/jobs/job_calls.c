#include "feature/jobs/job_calls.h"

#include "base/hash.h"
#include "base/map.h"
#include "model/cause.h"
#include "model/saga/saga_deadline.h"
#include "model/saga/saga_round_store.h"
#include "model/saga/saga_rows.h"
#include "sql_statements.h"

bool job_calls_has(const struct job *job)
{
    return strcmp(job->type, SAGA_ROUND_CALL) == 0;
}

static struct db_value ids_of(const struct jobs *jobs, struct arena *arena)
{
    struct jobs calls = {.count = 0};

    for (size_t i = 0; i < jobs->count; i++)
        if (job_calls_has(&jobs->items[i]))
            job_add(&calls, &jobs->items[i], arena);
    return job_ids(&calls, arena);
}

struct loading {
    struct arena *arena;
    struct map places; /* by the bytes of a job's id */
    struct job_call *calls;
};

static enum status take_call(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct loading *l = arg;
    const struct uuid id = db_get_uuid(row, 0);
    const int64_t place = map_get(&l->places, uuid_bytes(&id));
    struct job_call *call;

    (void)diag;
    if (place == MAP_ABSENT || db_is_null(row, 7))
        return STATUS_OK; /* the saga was deleted */
    call = &l->calls[place];
    call->message.payload = arena_copy(l->arena, db_get_text(row, 3));
    call->message.metadata = arena_copy(l->arena, db_get_text(row, 4));
    call->open = !db_is_null(row, 1) && db_get_int64(row, 2) > 0;
    call->timeout_at = call->open ? db_get_timestamp(row, 1) : 0;
    call->cancelled = db_get_int64(row, 9) > 0;
    if (!db_is_null(row, 5)) {
        call->undoes = db_get_uuid(row, 5);
        call->answer.call_id = &call->undoes;
    }
    call->instance = db_get_uuid(row, 6);
    call->saga_type = arena_string(l->arena, db_get_text(row, 7));
    call->partition = hash_partition(call->message.key,
                                     (int)db_get_int64(row, 8));
    return STATUS_OK;
}

enum status job_calls_load(const struct typed_env *env, const struct jobs *jobs,
                           struct job_call **calls, struct diag *diag)
{
    const struct db_value ids = ids_of(jobs, env->arena);
    struct loading l = {.arena = env->arena};
    enum status status = STATUS_OK;
    bool added;

    *calls = l.calls = arena_alloc_zero(env->arena,
                                        jobs->count * sizeof(**calls) + 1);
    for (size_t i = 0; i < jobs->count; i++) {
        const struct job *job = &jobs->items[i];

        if (!job_calls_has(job))
            continue;
        map_put(&l.places, uuid_bytes(&job->id), (int64_t)i, &added);
        l.calls[i].answer.arena = env->arena;
        l.calls[i].message = (struct message){
            .id = job->id,
            .type = TEXT_LITERAL(SAGA_ROUND_CALL),
            .key = text_of(job->key),
            .occurred_at = job->created_at,
            .sequence = MESSAGE_NO_SEQUENCE};
    }
    if (ids.as.texts.count > 0)
        status = db_rows_each(env->db, SQL(SAGA_CALLS_INPUT, ids), take_call,
                              &l, diag);
    map_free(&l.places);
    return status;
}

enum status job_calls_events(const struct typed_env *env,
                             const struct jobs *jobs,
                             struct typed_event **events, struct diag *diag)
{
    struct job_call *calls = NULL;
    enum status status = job_store_events(env, jobs, events, diag);

    if (status == STATUS_OK)
        status = job_calls_load(env, jobs, &calls, diag);
    for (size_t i = 0; status == STATUS_OK && i < jobs->count; i++) {
        if (!job_calls_has(&jobs->items[i]))
            continue;
        (*events)[i].message = calls[i].message;
        if (calls[i].message.payload.data == NULL)
            (*events)[i].error = "its saga no longer needs the message";
    }
    return status;
}

bool job_calls_expire(const struct declaration *listener,
                      const struct declaration *consumers, size_t count)
{
    for (const struct declaration *d = consumers; d < consumers + count; d++)
        for (size_t i = 0; i < d->nsteps; i++)
            if (text_equal(d->steps[i].forward.listener,
                           text_of(listener->name)))
                return !saga_rows_is_pivotal(&d->steps[i]);
    return false;
}

enum status job_calls_screen(const struct typed_env *env, struct jobs *window,
                             int64_t now, struct diag *diag)
{
    struct job_call *calls;
    const enum status status = job_calls_load(env, window, &calls, diag);

    for (size_t i = 0; status == STATUS_OK && i < window->count; i++)
        if (calls[i].open && (calls[i].cancelled || calls[i].timeout_at <= now))
            job_set(&window->items[i], JOB_DELAYED, now + SAGA_STEPS_RETRY_US);
    return status;
}

enum status job_calls_count(const struct typed_env *env,
                            enum job_calls_fact fact, const struct jobs *jobs,
                            struct diag *diag)
{
    const struct db_value ids = ids_of(jobs, env->arena);
    const int starts = (fact == JOB_CALLS_CLAIMED) -
                       (fact == JOB_CALLS_RETURNED);

    if (ids.as.texts.count == 0)
        return STATUS_OK;
    return db_write(env->db,
                    SQL(SAGA_CALLS_COUNT, ids, db_integer(starts),
                        db_integer(fact == JOB_CALLS_SNOOZED)),
                    diag);
}

/* The ids of the saga's next effects derive from the stamp, so they survive a
 * failover. */
static enum status wake(const struct typed_env *env,
                        const struct job_call *call, int64_t now,
                        struct diag *diag)
{
    const struct uuid id = cause_stamp(uuid_v7(env->ids, now),
                                       &call->message.id);

    return saga_deadlines_put(
        &(struct saga_deadlines_options){
            .saga_type = call->saga_type, .db = env->db, .names = env->names},
        &(struct saga_deadline_of){call->message.key, call->instance,
                                   call->partition},
        &(struct saga_deadline_set){.id = &id,
                                    .name = TEXT_LITERAL(SAGA_ROUND_CALL),
                                    .at_us = now,
                                    .metadata = call->message.metadata},
        env->arena, diag);
}

enum status job_calls_answer(const struct typed_env *env,
                             const struct job_call *call, struct diag *diag)
{
    const bool rejected = call->answer.rejected;
    const char *outcome = saga_round_store_outcome(
        rejected ? SAGA_ROUND_REJECTION : SAGA_ROUND_SUCCESS);
    int64_t now = 0;
    enum status status = job_store_now(env, &now, diag);

    if (status == STATUS_OK)
        status = db_write(
            env->db,
            SQL(SAGA_CALL_ANSWER, db_uuid(call->message.id), db_string(outcome),
                db_text_value(call->answer.json), db_integer(rejected)),
            diag);
    return status == STATUS_OK ? wake(env, call, now, diag) : status;
}
