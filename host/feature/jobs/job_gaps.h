/*
 * Job gaps -- the periods in which a deferred listener got no jobs for an event
 * type, because the deployed scripts lacked its handler. After the handler's
 * return, a gap is reported until a replay has
 * filled it, and for at most seven days.
 */
#ifndef HOST_FEATURE_JOBS_JOB_GAPS_H
#define HOST_FEATURE_JOBS_JOB_GAPS_H

#include "driver/db/search.h"
#include "model/typed/job_routes.h"

/** A route that a deployment of the scripts would remove. */
struct job_loss {
    struct job_route route;
    /* A deferred listener that would gain the type, or NULL. */
    const struct declaration *successor;
};

struct job_losses {
    struct job_loss *items; /* in env->arena */
    size_t count;
};

enum status job_gaps_losses(const struct typed_env *env,
                            const struct state_table *state,
                            struct job_losses *losses,
                            struct diag *diag) MUST_CHECK;

/** Opens a gap for each loss. Call it before job_routes_deploy, in the same
 * transaction. */
enum status job_gaps_open(const struct typed_env *env,
                          const struct state_table *state,
                          struct diag *diag) MUST_CHECK;

/** Closes the gaps whose handler has returned, and deletes the expired ones.
 * Call it after that transaction, because events get no job until its commit.
 */
enum status job_gaps_close(const struct typed_env *env,
                           const struct state_table *state,
                           struct diag *diag) MUST_CHECK;

/** Both texts are valid during the call. */
typedef void (*job_gaps_fn)(void *arg, const char *listener,
                            const char *sentence);

/** Describes the open gaps that a deployment of the scripts would close. */
enum status job_gaps_preview(const struct typed_env *env,
                             const struct state_table *state, job_gaps_fn fn,
                             void *arg, struct diag *diag) MUST_CHECK;

/** Describes the closed gaps of the scripts' handlers, unless they are known to
 * have no event. `keep_us` is recorded.keep. */
enum status job_gaps_report(const struct typed_env *env,
                            const struct state_table *state, int64_t keep_us,
                            job_gaps_fn fn, void *arg,
                            struct diag *diag) MUST_CHECK;

/** Deletes the gaps that a replay of this period has covered. A NULL type
 * stands for all of the listener's types. */
enum status job_gaps_fill(const struct typed_env *env,
                          const struct declaration *listener, const char *type,
                          const struct search *period,
                          struct diag *diag) MUST_CHECK;

#endif
