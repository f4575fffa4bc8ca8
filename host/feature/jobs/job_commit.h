/*
 * Job commit -- ends the transaction of a batch in few round trips. The keys of
 * new calls and the next poll travel with the handlers' statements, and so does
 * COMMIT if the database allows it. Their errors must not count against a job,
 * so the caller then repeats the transaction with a plain commit.
 */
#ifndef HOST_FEATURE_JOBS_JOB_COMMIT_H
#define HOST_FEATURE_JOBS_JOB_COMMIT_H

#include "feature/jobs/job_collisions.h"

struct job_commit {
    const struct job_batch *batch;
    struct job_collisions *collisions;
    struct job_poll *poll; /* NULL: the next poll is not read */
    bool plain;            /* the handlers' statements travel alone */
    /* Results of a failed commit. */
    int64_t failed_tag; /* see db_failed_tag */
    bool repeats;       /* the jobs may not be at fault; `plain` is now set */
};

/** Commits the `done` jobs, whose effects are queued. Statuses as db_commit.
 * The caller rolls back after an error. */
enum status job_commit_done(struct job_commit *commit, const struct jobs *done,
                            struct diag *diag) MUST_CHECK;

/** For a transaction in which all `jobs` stay running. It commits the keys of
 * new calls, which spares a round trip for the rollback. The caller still calls
 * db_rollback and call_store_save, which reports any error. */
void job_commit_keys(struct job_commit *commit, const struct jobs *jobs);

#endif
