/*
 * Job calls -- what is different about the jobs that run the calls of saga
 * steps. Such a job has no typed event. Its input and its outcome are in the
 * call's row of MOONTIDE_SAGA_ROUNDS, which has the job's id; see
 * model/saga/saga_round_store.h.
 */
#ifndef HOST_FEATURE_JOBS_JOB_CALLS_H
#define HOST_FEATURE_JOBS_JOB_CALLS_H

#include "model/effect/effects.h"
#include "model/typed/job_store.h"

/** The call of one job. It lives in env->arena. */
struct job_call {
    struct message message; /* without a payload if the saga has dropped it */
    bool open;              /* its step waits for it, so an attempt may start */
    int64_t timeout_at;     /* if it is open */
    bool cancelled; /* the saga has yet to carry out an operator's order */
    struct uuid undoes, instance;
    const char *saga_type;
    int partition;
    struct effects_answer answer;
};

bool job_calls_has(const struct job *job);

/** Loads one call per job. Those of other jobs stay zero. */
enum status job_calls_load(const struct typed_env *env, const struct jobs *jobs,
                           struct job_call **calls,
                           struct diag *diag) MUST_CHECK;

/** Like job_store_events, but a call's message takes the place of its event. */
enum status job_calls_events(const struct typed_env *env,
                             const struct jobs *jobs,
                             struct typed_event **events,
                             struct diag *diag) MUST_CHECK;

/** Whether the listener runs the call of a step before the pivot, which a
 * timeout or a cancellation ends. */
bool job_calls_expire(const struct declaration *listener,
                      const struct declaration *consumers, size_t count);

/** Delays the pending jobs whose step is about to stop waiting, so that none
 * starts merely because its saga is behind. */
enum status job_calls_screen(const struct typed_env *env, struct jobs *window,
                             int64_t now, struct diag *diag) MUST_CHECK;

enum job_calls_fact {
    JOB_CALLS_CLAIMED,
    JOB_CALLS_RETURNED, /* before the function has started */
    JOB_CALLS_SNOOZED,
};

/** Queues the count of a fact for those of the jobs that are calls. The
 * transaction must have written the jobs. */
enum status job_calls_count(const struct typed_env *env,
                            enum job_calls_fact fact, const struct jobs *jobs,
                            struct diag *diag) MUST_CHECK;

/** Queues the call's answer, and the deadline that wakes its saga. */
enum status job_calls_answer(const struct typed_env *env,
                             const struct job_call *call,
                             struct diag *diag) MUST_CHECK;

#endif
