#include "feature/jobs/job_unattended.h"

#include "app/status/status_unattended.h"
#include "app/status/status_word.h"
#include "sql_statements.h"

struct check {
    const struct typed_env *env;
    const struct job_counts *all;
    struct job_count count;
    bool polled;
    const char *urgent; /* the listener that goes first, or NULL */
};

/* A resumed listener may only hold its jobs back, without any attempt. */
static enum status read_again(struct check *c, struct diag *diag)
{
    struct job_heads heads = {.count = 0};
    enum status status = job_store_heads(c->env, &heads, diag);

    for (size_t i = 0; i < heads.count; i++)
        if (strcmp(heads.items[i].listener, c->count.listener) == 0)
            c->count.head = &heads.items[i];
    return status == STATUS_OK ? job_store_oldest(c->env, c->count.listener,
                                                  &c->count.oldest_at, diag)
                               : status;
}

/* A held job is not due: it waits for another job of its key. A running job is
 * due once its lease has expired. */
static bool was_due(const struct job_count *count, int64_t since)
{
    const struct job_head *head = count->head;

    if (head->paused || head->rate_at > since)
        return false;
    return (count->oldest_at != 0 && count->oldest_at <= since) ||
           head->due_at[JOB_DELAYED] <= since ||
           head->due_at[JOB_SCHEDULED] <= since ||
           head->due_at[JOB_FAILING] <= since ||
           head->due_at[JOB_RUNNING] <= since;
}

static enum status was_attempted(const struct typed_env *env,
                                 const char *listener, int64_t since,
                                 bool *attempted, struct diag *diag)
{
    const struct db_value params[] = {db_string(listener), db_timestamp(since)};
    int64_t one;
    enum status status = db_query_int64(
        env->db, DB_BIND_ALL(SQL_JOB_ACTIVE_SINCE, params), &one, attempted,
        diag);

    /* This statement reads the backlog, so it comes last. */
    if (status == STATUS_OK && !*attempted)
        status = db_query_int64(env->db,
                                DB_BIND_ALL(SQL_JOB_ATTEMPTED_SINCE, params),
                                &one, attempted, diag);
    return status;
}

/* Finds a listener with a lower priority number that has jobs and attempts
 * them. A worker serves no less urgent listener meanwhile. */
static enum status find_urgent(struct check *c, int64_t since,
                               struct diag *diag)
{
    const struct declaration *own = job_listener_named(c->env->types,
                                                       c->count.listener);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && own != NULL &&
                       c->urgent == NULL && i < c->all->count;
         i++) {
        const struct job_count *other = &c->all->items[i];
        const struct declaration *d = job_listener_named(c->env->types,
                                                         other->listener);
        bool attempted = false;

        if (d != NULL && d->delivery.priority < own->delivery.priority &&
            !other->paused && other->pending + other->running > 0)
            status = was_attempted(c->env, other->listener, since, &attempted,
                                   diag);
        if (attempted)
            c->urgent = other->listener;
    }
    return status;
}

static enum status poll_jobs(void *arg, int64_t since, bool *unattended,
                             struct diag *diag)
{
    struct check *c = arg;
    bool attempted = false;
    enum status status = c->polled ? read_again(c, diag) : STATUS_OK;

    c->polled = true;
    *unattended = false;
    if (status != STATUS_OK || !was_due(&c->count, since))
        return status;
    status = was_attempted(c->env, c->count.listener, since, &attempted, diag);
    if (status == STATUS_OK && !attempted)
        status = find_urgent(c, since, diag);
    *unattended = !attempted && c->urgent == NULL;
    return status;
}

void job_unattended_check(const struct status_reading *reading,
                          const struct typed_env *env,
                          const struct job_counts *all,
                          const struct job_count *count)
{
    struct check check = {.env = env, .all = all, .count = *count};

    /* The jobs of an undeclared listener count as blocked. */
    if (count->pending + count->scheduled + count->running == 0)
        return;
    if (!status_unattended_confirm(reading, poll_jobs, &check)) {
        if (check.urgent != NULL)
            status_word_say(reading->report, false, CODE_JOBS_PRIORITY,
                            "listener '%s' has due jobs that wait because of "
                            "its priority, while the workers serve listener "
                            "'%s'",
                            count->listener, check.urgent);
        return;
    }
    status_unattended_say(reading->report, CODE_JOBS_OVERDUE, "listener",
                          count->listener, "jobs");
    status_word_classify(reading->report, count->listener, count->pending,
                         NULL);
}
