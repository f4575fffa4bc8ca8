#include "feature/jobs/job_unattended.h"

#include "app/status/status_unattended.h"
#include "app/status/status_word.h"
#include "feature/jobs/job_claim.h"
#include "sql_statements.h"

struct check {
    const struct typed_env *env;
    struct job_count count;
    bool polled;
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

    if (head->paused ||
        (head->rate_at > since && !job_claim_is_superseded(head->rate_at, 0)))
        return false;
    return (count->oldest_at != 0 && count->oldest_at <= since) ||
           head->due_at[JOB_DELAYED] <= since ||
           head->due_at[JOB_SCHEDULED] <= since ||
           head->due_at[JOB_FAILING] <= since ||
           head->due_at[JOB_RUNNING] <= since;
}

static enum status poll_jobs(void *arg, int64_t since, bool *unattended,
                             struct diag *diag)
{
    /* The second statement reads the backlog, so it comes last. */
    static const enum sql_statement signs[] = {SQL_JOB_ACTIVE_SINCE,
                                               SQL_JOB_ATTEMPTED_SINCE};
    struct check *c = arg;
    const struct db_value params[] = {db_string(c->count.listener),
                                      db_timestamp(since)};
    enum status status = c->polled ? read_again(c, diag) : STATUS_OK;

    c->polled = true;
    *unattended = was_due(&c->count, since);
    for (size_t i = 0; status == STATUS_OK && *unattended && i < 2; i++) {
        bool found = false;
        int64_t one;

        status = db_query_int64(c->env->db, DB_BIND_ALL(signs[i], params), &one,
                                &found, diag);
        *unattended = !found;
    }
    return status;
}

void job_unattended_check(const struct status_reading *reading,
                          const struct typed_env *env,
                          const struct job_count *count)
{
    struct check check = {.env = env, .count = *count};

    /* The jobs of an undeclared listener count as blocked. */
    if (count->pending + count->scheduled + count->running == 0 ||
        !status_unattended_confirm(reading, poll_jobs, &check))
        return;
    status_unattended_say(reading->report, "listener", count->listener, "jobs");
    status_word_classify(reading->report, "jobs_overdue", count->listener,
                         count->pending, NULL);
}
