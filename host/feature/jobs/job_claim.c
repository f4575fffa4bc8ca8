#include "feature/jobs/job_claim.h"

#include "base/sizes.h"
#include "driver/db/db_chain.h"
#include "driver/net/rate.h"
#include "feature/jobs/job_calls.h"
#include "feature/jobs/job_error.h"
#include "feature/jobs/job_failing.h"
#include "feature/jobs/job_history.h"
#include "feature/jobs/job_order.h"
#include "sql_statements.h"

enum status job_claim_write(const struct typed_env *env,
                            const struct declaration *listener,
                            enum job_write how, const struct jobs *jobs,
                            struct diag *diag)
{
    struct jobs stopped = {.count = 0};
    enum status status = job_store_write(env, how, jobs, diag);

    for (size_t i = 0; job_limits_keys(listener) && i < jobs->count; i++) {
        const struct job *job = &jobs->items[i];

        /* With `ordered`, a stopped job keeps its key, but its on_failed may
         * have held back an earlier job. */
        if (job->status != JOB_PENDING && job->status != JOB_HELD &&
            job->status != JOB_RUNNING &&
            (!listener->delivery.ordered || job->gave_up != NULL))
            job_add(&stopped, job, env->arena);
    }
    if (status == STATUS_OK)
        status = job_history_record(env, jobs, diag);
    return status == STATUS_OK ? job_store_pass_keys(env, &stopped, diag)
                               : status;
}

static bool is_exclusive(const struct delivery_rule *rule)
{
    return rule->ordered || rule->concurrency > 0 || rule->key_concurrency > 0;
}

/* Takes over the jobs under the listener's former names, because the limits
 * must count them too. */
static enum status adopt_former(const struct typed_env *env,
                                const struct declaration *listener,
                                struct diag *diag)
{
    const struct delivery_rule *rule = &listener->delivery;
    enum status status = STATUS_OK;

    for (size_t i = 0;
         status == STATUS_OK && is_exclusive(rule) && i < rule->nformer; i++)
        status = job_store_change(env, SQL_JOB_RENAME, listener->name,
                                  rule->former[i].data, diag);
    return status;
}

static void apply_limits(struct job_claim *claim, int64_t running, int64_t now)
{
    const struct delivery_rule *rule = &claim->listener->delivery;

    if (rule->throttles && claim->rate_at > now + rule->interval_us) {
        claim->limit = 0;
        return;
    }
    if (rule->concurrency > 0 && rule->concurrency - running < claim->limit)
        claim->limit = rule->concurrency - running;
    if (rule->interval_us > 0) {
        int64_t allowed = rate_allowance(&claim->rate_at, rule->interval_us,
                                         now);

        if (allowed < claim->limit)
            claim->limit = allowed;
    } else {
        claim->rate_at = 0;
    }
}

static int64_t window_size(const struct job_claim *claim)
{
    if (claim->limit <= 0)
        return 0;
    return claim->limit +
           (job_limits_keys(claim->listener) ? SIZE(JOB_ORDERED_WINDOW) : 0);
}

/* Locks the jobs to choose from. They are read in the same round trip as the
 * listener's limits, which may then leave some of them out. */
static enum status take_window(const struct typed_env *env,
                               struct job_claim *claim, struct jobs *window,
                               int64_t *now, struct diag *diag)
{
    const struct declaration *d = claim->listener;
    const struct delivery_rule *rule = &d->delivery;
    struct job_order order = {.env = env, .listener = d};
    enum status status = STATUS_OK;
    int64_t running = 0;

    if (is_exclusive(rule) || rule->interval_us > 0 || rule->throttles)
        status = job_store_queue_lock(env, d->name, &claim->rate_at, diag);
    if (status == STATUS_OK && rule->concurrency > 0)
        status = job_store_queue_count(env, d->name, JOB_RUNNING, &running,
                                       diag);
    if (status == STATUS_OK)
        status = job_store_queue_take(env, d->name, JOB_PENDING, CLOCK_MAX,
                                      window_size(claim), window, diag);
    if (status == STATUS_OK)
        status = job_order_queue(&order, window_size(claim), diag);
    if (status == STATUS_OK)
        status = db_flush(env->db, NULL, diag);
    if (status == STATUS_OK)
        status = job_store_now(env, now, diag);
    if (status == STATUS_OK) {
        apply_limits(claim, running, *now);
        if (window->count > (size_t)window_size(claim))
            window->count = (size_t)window_size(claim);
        status = job_order_apply(&order, window, diag);
    }
    job_order_free(&order);
    return status;
}

static void screen(const struct typed_env *env,
                   const struct declaration *listener, struct job *job,
                   int64_t now)
{
    struct failure failure;

    if (!declaration_reads(listener, text_of(job->type))) {
        job_set(job, JOB_BLOCKED, 0);
    } else if (job_is_expired(job, listener, now)) {
        failure_set(&failure, true, "expired",
                    "the job is older than max_age; last error: %s",
                    job->error != NULL ? job->error : "none");
        job_error_set(job, arena_string(env->arena, text_of(failure.reason)));
        job->erred = true;
        job_failing_begin(job, listener, now);
    }
}

/* A crash costs every job of its batch an attempt. A job therefore runs alone
 * on its last attempt or after an expired lease, so that it cannot fail because
 * of another job. */
static bool runs_alone(const struct declaration *listener,
                       const struct job *job)
{
    return job->attempts + 1 >= listener->policy.retry.attempts ||
           job->lease_expired;
}

static void choose(const struct typed_env *env, struct job_claim *claim,
                   struct jobs *window, int64_t now)
{
    const struct uuid token = uuid_v7(env->ids, now);
    int64_t taken = 0, bytes = 0;

    for (size_t i = 0; i < window->count; i++) {
        struct job *job = &window->items[i];

        screen(env, claim->listener, job, now);
        if (job->status == JOB_PENDING) {
            if (runs_alone(claim->listener, job) ||
                bytes >= SIZE(JOB_BATCH_BYTES))
                claim->limit = taken > 0 ? taken : 1;
            if (taken == claim->limit)
                continue;
            taken++;
            bytes += job->size;
            job->attempts++;
            job->attempted_at = now;
            job->token = token;
            job_set(job, JOB_RUNNING, now + claim->lease_us);
        }
        job_add(&claim->changed, job, env->arena);
    }
    claim->rate_at += taken * claim->listener->delivery.interval_us;
}

/* The caller reports a job that has expired, so that commit must be certain. */
static bool only_starts(const struct jobs *changed)
{
    bool starts = false;

    for (size_t i = 0; i < changed->count; i++) {
        if (changed->items[i].erred)
            return false;
        starts |= changed->items[i].status == JOB_RUNNING;
    }
    return starts;
}

static enum status count_claimed(const struct typed_env *env,
                                 const struct jobs *changed, struct diag *diag)
{
    struct jobs claimed = {.count = 0};

    for (size_t i = 0; i < changed->count; i++)
        if (changed->items[i].status == JOB_RUNNING)
            job_add(&claimed, &changed->items[i], env->arena);
    return job_calls_count(env, JOB_CALLS_CLAIMED, &claimed, diag);
}

enum status job_claim(const struct typed_env *env, struct job_claim *claim,
                      struct diag *diag)
{
    const struct declaration *d = claim->listener;
    struct jobs window = {.count = 0};
    int64_t now = 0;
    enum status status = db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = adopt_former(env, d, diag);
    if (status == STATUS_OK)
        status = take_window(env, claim, &window, &now, diag);
    if (status == STATUS_OK && claim->expires)
        status = job_calls_screen(env, &window, now, diag);
    if (status == STATUS_OK) {
        choose(env, claim, &window, now);
        status = job_claim_write(env, d, JOB_UPDATE, &claim->changed, diag);
    }
    if (status == STATUS_OK && d->delivery.saga != NULL)
        status = count_claimed(env, &claim->changed, diag);
    if (status == STATUS_OK && d->delivery.interval_us > 0)
        status = job_store_set_rate(env, d->name, claim->rate_at, diag);
    if (status == STATUS_OK && claim->chains && only_starts(&claim->changed))
        return db_chain(env->db, diag);
    return db_end(env->db, status, diag);
}

/* Decides what becomes of a failing job. Returns false if it must wait for the
 * next claim: after a crash, on_failed runs alone. */
static bool choose_failing(const struct typed_env *env,
                           const struct job_claim *claim, struct job *job,
                           int64_t now)
{
    if (job->hook_tries > 0 && claim->changed.count > 0)
        return false;
    if (job->gave_up == NULL)
        job->gave_up = job->error != NULL ? job->error : "";
    if (!claim->listener->delivery.on_failed) {
        job_failing_end(job, now);
    } else if (job->hook_tries >= JOB_HOOK_TRIES) {
        job_failing_abandon(job, now, env->arena);
    } else {
        job->hook_tries++;
        job->token = uuid_v7(env->ids, now);
        job_set(job, JOB_RUNNING, now + claim->lease_us);
    }
    return true;
}

enum status job_claim_failing(const struct typed_env *env,
                              struct job_claim *claim, struct diag *diag)
{
    struct jobs window = {.count = 0};
    int64_t now = 0, bytes = 0;
    enum status status = job_store_now(env, &now, diag);

    if (status == STATUS_OK)
        status = db_begin(env->db, diag);
    if (status == STATUS_OK)
        status = job_store_take(env, claim->listener->name, JOB_FAILING, now,
                                claim->limit < SIZE(JOB_FAILING_BATCH)
                                    ? claim->limit
                                    : SIZE(JOB_FAILING_BATCH),
                                &window, diag);
    for (size_t i = 0; status == STATUS_OK && i < window.count &&
                       bytes < SIZE(JOB_BATCH_BYTES);
         i++) {
        struct job *job = &window.items[i];

        if (!choose_failing(env, claim, job, now))
            break;
        job_add(&claim->changed, job, env->arena);
        bytes += job->hook_tries > 1 ? SIZE(JOB_BATCH_BYTES) : job->size;
    }
    if (status == STATUS_OK)
        status = job_claim_write(env, claim->listener, JOB_UPDATE,
                                 &claim->changed, diag);
    return db_end(env->db, status, diag);
}

static void requeue(const struct declaration *listener, struct job *job,
                    int64_t now)
{
    if (job->status == JOB_RUNNING) {
        job_error_expire_lease(job);
        job->erred = job->gave_up == NULL;
    }
    if (job->status == JOB_RUNNING && job->gave_up != NULL)
        job_set(job, JOB_FAILING, now);
    else if (retry_policy_allows(&listener->policy.retry, job->attempts))
        job_set(job, JOB_PENDING, 0);
    else
        job_failing_begin(job, listener, now);
}

enum status job_claim_requeue(const struct typed_env *env,
                              const struct declaration *listener,
                              enum job_status from, int64_t until,
                              struct jobs *changed, struct diag *diag)
{
    int64_t now = 0;
    enum status status = job_store_now(env, &now, diag);

    if (status == STATUS_OK)
        status = db_begin(env->db, diag);
    if (status == STATUS_OK)
        status = job_store_take(env, listener->name, from, until,
                                SIZE(TYPED_PAGE_ROWS), changed, diag);
    for (size_t i = 0; i < changed->count; i++)
        requeue(listener, &changed->items[i], now);
    if (status == STATUS_OK)
        status = job_claim_write(env, listener, JOB_UPDATE, changed, diag);
    return db_end(env->db, status, diag);
}
