/*
 * Job gap store -- the rows of MOONTIDE_STATE for job_gaps.h. The functions run
 * in the caller's transaction, if one is open.
 */
#ifndef HOST_FEATURE_JOBS_JOB_GAP_STORE_H
#define HOST_FEATURE_JOBS_JOB_GAP_STORE_H

#include "model/typed/typed_store.h"
#include "store/schema/state_table.h"

struct job_gap {
    const char *listener, *type;
    int64_t since, until; /* as typed_entry.stored_at; `until` is 0 if open */
    bool recorded;        /* in all scripts that were deployed during the gap */
    const char *successor; /* a listener that gained the type, or NULL */
};

struct job_gaps {
    struct job_gap *items; /* in env->arena */
    size_t count;
    int64_t now; /* read only if there is a gap */
};

enum status job_gap_store_read(const struct typed_env *env,
                               const struct state_table *state,
                               struct job_gaps *gaps,
                               struct diag *diag) MUST_CHECK;

/** The time at which an event would be stored now. */
enum status job_gap_store_now(const struct typed_env *env, int64_t *now,
                              struct diag *diag) MUST_CHECK;

/** A handler has one open gap. A closed one is also identified by `since`. */
enum status job_gap_store_put(const struct state_table *state,
                              const struct job_gap *gap,
                              struct diag *diag) MUST_CHECK;
enum status job_gap_store_delete(const struct state_table *state,
                                 const struct job_gap *gap,
                                 struct diag *diag) MUST_CHECK;

/** Deletes all gaps. */
enum status job_gap_store_clear(const struct state_table *state,
                                struct diag *diag) MUST_CHECK;

#endif
