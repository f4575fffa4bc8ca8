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
    /* May be NULL; once the flag is set, the operation returns STOPPED. */
    const volatile sig_atomic_t *stop;
    int64_t now;     /* from job_store_now */
    int64_t changed; /* output: the number of changes */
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

/** Creates a pending job for each recorded event stored since `since`, unless
 * the listener has an unfinished job for that event. Uses the filter's type and
 * key. USAGE if the listener does not handle that type. */
enum status job_operate_replay(const struct typed_env *env,
                               struct job_operation *op,
                               const struct declaration *listener,
                               int64_t since, struct diag *diag) MUST_CHECK;

#endif
