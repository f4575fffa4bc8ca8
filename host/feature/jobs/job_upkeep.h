/*
 * Job upkeep -- periodic work on jobs: following renamed listeners, releasing
 * jobs that no longer need to wait, and retention. Each function runs its own
 * short transactions, and any number of workers may call it.
 */
#ifndef HOST_FEATURE_JOBS_JOB_UPKEEP_H
#define HOST_FEATURE_JOBS_JOB_UPKEEP_H

#include "model/typed/job_store.h"

/** NULL if the listener has no row. */
const struct job_head *job_upkeep_head(const struct job_heads *heads,
                                       const char *listener);
/** Whether the listener has a job that is not done. NULL is allowed. */
bool job_upkeep_has_jobs(const struct job_head *head);

/** Does the periodic work for one listener. `cursor` starts zeroed and moves
 * through the listener's held jobs. */
enum status job_upkeep_listener(const struct typed_env *env,
                                const struct declaration *listener,
                                const struct job_heads *heads,
                                struct job *cursor,
                                struct diag *diag) MUST_CHECK;

/** The expire functions delete one batch, and set *more if further batches may
 * follow. An event is kept while it has a job that is not done. */
enum status job_upkeep_expire_jobs(const struct typed_env *env,
                                   const char *listener, int64_t until,
                                   bool *more, struct diag *diag) MUST_CHECK;
enum status job_upkeep_expire_events(const struct typed_env *env,
                                     const struct event_type *type,
                                     int64_t until, struct typed_page *cursor,
                                     bool *more, struct diag *diag) MUST_CHECK;

#endif
