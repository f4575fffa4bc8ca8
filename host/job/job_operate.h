/*
 * Job operations -- retry, delete, pause and replay, in one transaction per
 * page.
 */
#ifndef HOST_JOB_JOB_OPERATE_H
#define HOST_JOB_JOB_OPERATE_H

#include "job/job_view.h"

#include <signal.h>

struct job_operation {
    struct job_filter filter;
    const volatile sig_atomic_t *stop; /* may be NULL; leads to STOPPED */
    int64_t now;                       /* from job_store_now */
    int64_t changed;                   /* the result */
};

/** CONFLICT: a worker changed a job meanwhile; call again to continue. */
enum status job_operate_retry(const struct typed_env *env,
                              struct job_operation *op,
                              struct diag *diag) MUST_CHECK;
enum status job_operate_delete(const struct typed_env *env,
                               struct job_operation *op,
                               struct diag *diag) MUST_CHECK;

/** Pauses or resumes the filter's listener. USAGE: the database lacks it. */
enum status job_operate_pause(const struct typed_env *env,
                              struct job_operation *op, bool paused,
                              struct diag *diag) MUST_CHECK;

/** Gives the listener a pending job for each recorded event that was stored
 * since then, unless it has an unfinished one. Uses the filter's type and key.
 * USAGE: it handles no such type. */
enum status job_operate_replay(const struct typed_env *env,
                               struct job_operation *op,
                               const struct declaration *listener,
                               int64_t since, struct diag *diag) MUST_CHECK;

#endif
