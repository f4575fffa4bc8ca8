/*
 * Job past -- what the jobs table no longer shows: the renames of deferred
 * listeners, and how far retention has deleted completed jobs. Both are rows of
 * MOONTIDE_STATE, so they outlast the scripts and settings that caused them.
 */
#ifndef HOST_FEATURE_JOBS_JOB_PAST_H
#define HOST_FEATURE_JOBS_JOB_PAST_H

#include "model/typed/typed_store.h"

struct job_past {
    /* The listener's earlier and later names, and its own. */
    const char **names;
    size_t count;
    /* One of these names now belongs to another listener, and is omitted. */
    bool reused;
    /* Completed jobs of older events may have been deleted; 0: none. */
    int64_t kept_since;
};

/** The result lives in env->arena. */
enum status job_past_read(const struct typed_env *env, const char *listener,
                          struct job_past *past, struct diag *diag) MUST_CHECK;
bool job_past_has_name(const struct job_past *past, const char *name);

/** Both functions write in the caller's transaction. */
enum status job_past_record_renames(const struct typed_env *env,
                                    struct diag *diag) MUST_CHECK;
enum status job_past_record_expiry(const struct typed_env *env,
                                   const char *listener, int64_t until,
                                   struct diag *diag) MUST_CHECK;

#endif
