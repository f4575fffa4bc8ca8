#include "feature/jobs/job_commit.h"

/* Marks the statements that belong to no job. */
#define SHARED_TAG INT64_MAX

/* A repeated transaction must not repeat an effect outside the database. */
static bool may_share(const struct job_commit *c)
{
    return (db_abilities(c->batch->env->db) & DB_CAN_MANY_HOSTS) != 0 &&
           !c->plain && !c->batch->blocked &&
           !effects_options_of(listener_effects(c->batch->listener))
                ->unconfined;
}

static enum status commit_shared(struct job_commit *c, struct diag *diag)
{
    const struct job_batch *batch = c->batch;
    const bool calls = call_store_has_unsaved(batch->calls);
    enum status status = c->poll != NULL
                             ? job_poll_queue(c->poll, calls, SHARED_TAG, diag)
                             : STATUS_OK;

    if (status == STATUS_OK)
        status = call_store_commit(batch->calls, SHARED_TAG, &c->failed_tag,
                                   diag);
    if (status == STATUS_OK && c->poll != NULL)
        job_poll_confirm(c->poll);
    return status;
}

static enum status queue_completion(const struct job_commit *c,
                                    const struct jobs *done, struct diag *diag)
{
    const struct typed_env *env = c->batch->env;
    enum status status = job_collisions_reclaim(c->collisions, diag);

    if (status != STATUS_OK || !job_limits_keys(c->batch->declaration))
        return status;
    status = db_lock_wait(env->db, DB_WAIT_USUAL, diag);
    return status == STATUS_OK ? job_store_pass_keys(env, done, diag) : status;
}

/* A timeout outside the handlers' statements may be that of COMMIT. */
static bool is_blameless(const struct job_commit *c, enum status status)
{
    if (c->failed_tag == SHARED_TAG)
        return status == STATUS_CONFLICT || applier_is_fault(status);
    return status == STATUS_FAILED && c->failed_tag < 0;
}

enum status job_commit_done(struct job_commit *c, const struct jobs *done,
                            struct diag *diag)
{
    struct db *db = c->batch->env->db;
    const bool shares = may_share(c);
    enum status status = STATUS_OK;

    /* Only the handlers' statements have a time limit in a plain commit. */
    db_deadline(db, clock_monotonic() + c->batch->time_limit);
    if (!shares || (db_abilities(db) & DB_CAN_LEAVE) == 0) {
        status = db_flush(db, NULL, diag);
        db_deadline(db, 0);
    }
    if (status != STATUS_OK)
        return status;
    status = queue_completion(c, done, diag);
    if (status == STATUS_OK)
        status = shares ? commit_shared(c, diag) : db_commit(db, NULL, diag);
    db_deadline(db, 0);
    c->repeats = shares && is_blameless(c, status);
    c->plain |= c->repeats;
    return status;
}

void job_commit_keys(struct job_commit *c, const struct jobs *jobs)
{
    struct diag ignored;

    if (may_share(c) && call_store_has_unsaved(c->batch->calls) &&
        job_store_write(c->batch->env, JOB_UPDATE, jobs, &ignored) == STATUS_OK)
        c->plain = commit_shared(c, &ignored) != STATUS_OK;
}
