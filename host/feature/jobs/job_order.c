#include "feature/jobs/job_order.h"

#include "driver/db/db_queue_query.h"
#include "sql_statements.h"

static void note(struct job_order *order, struct uuid id, bool waits)
{
    bool added;

    map_put(&order->known, arena_copy(order->env->arena, uuid_bytes(&id)),
            waits, &added);
}

static enum status take_verdict(void *order, struct db_rows *row,
                                struct diag *diag)
{
    (void)diag;
    note(order, db_get_uuid(row, 0), db_get_int64(row, 1) != 0);
    return STATUS_OK;
}

static enum status take_held(void *order, struct db_rows *row,
                             struct diag *diag)
{
    (void)diag;
    note(order, db_get_uuid(row, 0), true);
    return STATUS_OK;
}

static int64_t count_key(struct job_order *order, struct text key)
{
    bool added;
    int64_t count;

    key = arena_copy(order->env->arena, key);
    count = map_put(&order->known, key, 0, &added) + 1;
    map_set(&order->known, key, count);
    return count;
}

static enum status take_key(void *order, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    if (!db_is_null(row, 0))
        count_key(order, db_get_text(row, 0));
    return STATUS_OK;
}

enum status job_order_queue(struct job_order *order, int64_t limit,
                            struct diag *diag)
{
    const struct typed_env *env = order->env;
    const struct db_value params[] = {db_string(order->listener->name),
                                      db_integer(limit)};

    order->queued = job_limits_keys(order->listener) &&
                    (db_abilities(env->db) & DB_CAN_MANY_HOSTS) != 0;
    if (!order->queued)
        return STATUS_OK;
    if (order->listener->delivery.ordered)
        return db_queue_query(env->db, DB_BIND_ALL(SQL_JOB_HELD_FIRST, params),
                              take_verdict, order, -1, diag);
    return db_queue_query(env->db, SQL(JOB_RUNNING_KEYS, params[0]), take_key,
                          order, -1, diag);
}

static enum status hold_excess(struct job_order *order, struct jobs *jobs,
                               struct diag *diag)
{
    const struct typed_env *env = order->env;
    enum status status = STATUS_OK;

    if (!order->queued)
        status = db_rows_each(
            env->db, SQL(JOB_RUNNING_KEYS, db_string(order->listener->name)),
            take_key, order, diag);
    for (struct job *job = jobs->items; job < jobs->items + jobs->count; job++)
        if (job->key != NULL && count_key(order, text_of(job->key)) >
                                    order->listener->delivery.key_concurrency)
            job_set(job, JOB_HELD, 0);
    return status;
}

/* A claim skips locked rows, so the queued query can miss some of its jobs. */
static enum status hold_later(struct job_order *order, struct jobs *jobs,
                              struct diag *diag)
{
    const struct typed_env *env = order->env;
    struct jobs unknown = {.count = 0};
    struct db_value ids;
    enum status status = STATUS_OK;

    for (struct job *job = jobs->items; job < jobs->items + jobs->count; job++)
        if (map_get(&order->known, uuid_bytes(&job->id)) == MAP_ABSENT)
            job_add(&unknown, job, env->arena);
    ids = job_ids(&unknown, env->arena);
    if (unknown.count > 0)
        status = db_rows_each(env->db, SQL(JOB_HELD, ids), take_held, order,
                              diag);
    for (struct job *job = jobs->items; job < jobs->items + jobs->count; job++)
        if (map_get(&order->known, uuid_bytes(&job->id)) > 0)
            job_set(job, JOB_HELD, 0);
    return status;
}

enum status job_order_apply(struct job_order *order, struct jobs *jobs,
                            struct diag *diag)
{
    for (size_t i = 0; i < jobs->count; i++)
        job_set(&jobs->items[i], JOB_PENDING, 0);
    if (!job_limits_keys(order->listener) || jobs->count == 0)
        return STATUS_OK;
    return order->listener->delivery.ordered ? hold_later(order, jobs, diag)
                                             : hold_excess(order, jobs, diag);
}

void job_order_free(struct job_order *order)
{
    map_free(&order->known);
}
