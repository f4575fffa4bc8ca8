/*
 * Job operations -- retry, delete, pause and replay, in one transaction per
 * page.
 */
#ifndef HOST_FEATURE_JOBS_JOB_OPERATE_H
#define HOST_FEATURE_JOBS_JOB_OPERATE_H

#include "driver/db/selection.h"
#include "feature/jobs/job_view.h"

#include <signal.h>

struct job_operation {
    struct job_filter filter;
    struct row_selection selection; /* a dry run reports each struct job */
    /* May be NULL; once the flag is set, the operation returns STOPPED. */
    const volatile sig_atomic_t *stop;
    int64_t now;       /* from job_store_now */
    int64_t changed;   /* output: the number of changes */
    int64_t kept;      /* output: the calls that a deletion has left out */
    int64_t cancelled; /* output: the cancelled jobs that a replay has found */
    bool done;         /* the selection has no more jobs */
};

/** CONFLICT: a worker changed a job meanwhile; call again to continue. */
enum status job_operate_retry(const struct typed_env *env,
                              struct job_operation *op,
                              struct diag *diag) MUST_CHECK;
enum status job_operate_delete(const struct typed_env *env,
                               struct job_operation *op,
                               struct diag *diag) MUST_CHECK;

/** Pauses or resumes the filter's listener. Resuming also ends a wait after
 * status 429. USAGE if the database has no such listener. */
enum status job_operate_pause(const struct typed_env *env,
                              struct job_operation *op, bool paused,
                              struct diag *diag) MUST_CHECK;

struct job_replay {
    const struct declaration *listener;
    bool missing;         /* completed jobs do not run again */
    bool skips_cancelled; /* see model/typed/job_cancelled.h */
    /* The completed jobs of older events may have been deleted; 0: none. */
    int64_t kept_since;
};

/**
 * Gives the listener a pending job for each recorded event, unless it has an
 * unfinished one. Uses the filter's type, key, event and times. A dry run
 * reports a job that does not exist yet with the status JOB_PENDING. USAGE if
 * the listener does not handle the type. REFUSED, before any change, if an
 * event before `kept_since` has no job.
 */
enum status job_operate_replay(const struct typed_env *env,
                               struct job_operation *op,
                               const struct job_replay *how,
                               struct diag *diag) MUST_CHECK;

#endif
