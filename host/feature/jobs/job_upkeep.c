#include "feature/jobs/job_upkeep.h"

#include "base/map.h"
#include "base/sizes.h"
#include "feature/jobs/job_order.h"
#include "feature/jobs/job_past.h"
#include "model/typed/job_cancelled.h"
#include "model/typed/job_unique.h"
#include "sql_statements.h"

const struct job_head *job_upkeep_head(const struct job_heads *heads,
                                       const char *listener)
{
    for (size_t i = 0; i < heads->count; i++)
        if (strcmp(heads->items[i].listener, listener) == 0)
            return &heads->items[i];
    return NULL;
}

bool job_upkeep_has_jobs(const struct job_head *head)
{
    for (size_t i = 0; head != NULL && i < JOB_DONE; i++)
        if (head->due_at[i] != JOB_NEVER)
            return true;
    return false;
}

static enum status change(const struct typed_env *env,
                          enum sql_statement statement, const char *listener,
                          struct text argument, struct diag *diag)
{
    enum status status = db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = job_store_change(env, statement, listener, argument.data,
                                  diag);
    return db_end(env->db, status, diag);
}

/* Releases held jobs that no longer need to wait. A job normally releases its
 * successor, but not if it ran under another listener name or without
 * `ordered`. */
static enum status review_held(const struct typed_env *env,
                               const struct declaration *listener,
                               struct job *cursor, struct diag *diag)
{
    struct jobs held = {.count = 0}, released = {.count = 0};
    struct job_order order = {.env = env, .listener = listener};
    enum status status;

    if (cursor->due_at == 0)
        cursor->due_at = JOB_EARLIEST;
    cursor->listener = listener->name;
    cursor->status = JOB_HELD;
    status = job_store_page(env, cursor, &held, diag);
    *cursor = held.count == SIZE(TYPED_PAGE_ROWS) ? held.items[held.count - 1]
                                                  : (struct job){.due_at = 0};
    if (status == STATUS_OK)
        status = job_order_apply(&order, &held, diag);
    job_order_free(&order);
    for (size_t i = 0; i < held.count; i++)
        if (held.items[i].status == JOB_PENDING)
            job_add(&released, &held.items[i], env->arena);
    if (status != STATUS_OK || released.count == 0)
        return status;
    status = db_begin(env->db, diag);
    if (status == STATUS_OK)
        status = job_store_write(env, JOB_UPDATE_IF_SAME, &released, diag);
    status = db_end(env->db, status, diag);
    return status == STATUS_CONFLICT ? STATUS_OK : status;
}

enum status job_upkeep_listener(const struct typed_env *env,
                                const struct declaration *listener,
                                const struct job_heads *heads,
                                struct job *cursor, struct diag *diag)
{
    const struct delivery_rule *rule = &listener->delivery;
    const struct job_head *head = job_upkeep_head(heads, listener->name);
    enum status status = STATUS_OK;

    if (head == NULL)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < rule->nformer; i++)
        if (job_upkeep_has_jobs(job_upkeep_head(heads, rule->former[i].data)))
            status = change(env, SQL_JOB_RENAME, listener->name,
                            rule->former[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < listener->ntypes; i++)
        if (head->due_at[JOB_BLOCKED] != JOB_NEVER)
            status = change(env, SQL_JOB_UNBLOCK, listener->name,
                            listener->types[i], diag);
    if (status == STATUS_OK && head->due_at[JOB_HELD] != JOB_NEVER)
        status = review_held(env, listener, cursor, diag);
    return status;
}

enum status job_upkeep_expire_jobs(const struct typed_env *env,
                                   const char *listener, int64_t until,
                                   bool *more, struct diag *diag)
{
    struct jobs jobs = {.count = 0};
    enum status status = db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = job_store_take(env, listener, JOB_DONE, until,
                                SIZE(TYPED_PAGE_ROWS), &jobs, diag);
    if (status == STATUS_OK)
        status = job_unique_delete(env, &jobs, diag);
    if (status == STATUS_OK && jobs.count > 0)
        status = job_past_record_expiry(env, listener, until, diag);
    *more |= jobs.count == SIZE(TYPED_PAGE_ROWS);
    return db_end(env->db, status, diag);
}

/* Leaves in page->ids the events that no job needs. */
static enum status drop_needed(const struct typed_env *env,
                               struct typed_page *page, struct diag *diag)
{
    const struct db_value ids = db_texts(page->ids, page->count);
    struct jobs jobs = {.count = 0};
    struct map needed = MAP_EMPTY;
    enum status status = job_store_read(env, SQL(JOB_BY_EVENTS, ids), &jobs,
                                        diag);
    bool added;

    for (size_t i = 0; i < jobs.count; i++)
        if (jobs.items[i].status != JOB_DONE)
            map_put(&needed, uuid_bytes(&jobs.items[i].event_id), 0, &added);
    page->count = 0;
    for (size_t i = 0; i < ids.as.texts.count; i++)
        if (map_get(&needed, uuid_bytes(&page->entries[i].id)) == MAP_ABSENT)
            page->ids[page->count++] = page->ids[i];
    map_free(&needed);
    return status;
}

enum status job_upkeep_expire_events(const struct typed_env *env,
                                     const struct event_type *type,
                                     int64_t until, struct typed_page *cursor,
                                     bool *more, struct diag *diag)
{
    enum status status = typed_store_page(env, type, until, cursor, diag);
    bool full = cursor->count == SIZE(TYPED_PAGE_ROWS);
    struct job_cancelled *cancelled = NULL;
    size_t count = 0;

    if (!full)
        cursor->after = (struct typed_entry){.stored_at = 0};
    if (status != STATUS_OK || cursor->count == 0)
        return status;
    status = db_begin(env->db, diag);
    if (status == STATUS_OK)
        status = drop_needed(env, cursor, diag);
    if (status == STATUS_OK)
        status = job_cancelled_list(env, type, cursor, &cancelled, &count,
                                    diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = job_cancelled_forget(env, &cancelled[i], diag);
    if (status == STATUS_OK)
        status = typed_store_delete(env, type, cursor->ids, cursor->count,
                                    diag);
    *more |= full && cursor->count > 0;
    return db_end(env->db, status, diag);
}
