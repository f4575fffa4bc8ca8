/*
 * Rollout -- the one procedure that makes scripts the current release, for a
 * start, a reload and a subcommand. It needs no host.
 */
#ifndef HOST_APP_DEPLOY_APPLY_ROLLOUT_H
#define HOST_APP_DEPLOY_APPLY_ROLLOUT_H

#include "app/deploy/apply/deployment.h"
#include "app/deploy/apply/remedy.h"
#include <signal.h>

/* The pause between two steps, and between a worker's polls of an offer. */
#define ROLLOUT_POLL_US (CLOCK_SECOND / 50)

/* As `replaces`: whichever release is current. */
#define ROLLOUT_ANY INT64_C(-1)

/** The caller sets the members before `done`, and zeroes the rest. Of
 * `deployment`, it sets those before `current`. */
struct rollout {
    struct deployment deployment;
    int64_t replaces; /* the number of the deployment that must be current */
    const char *had;  /* see release_load */
    struct remedy *remedy; /* may be NULL */

    bool done;      /* deployment.current is then the release that runs */
    bool overtaken; /* it is done, because `replaces` was no longer current */
    bool switched;  /* it has changed the release */
    struct buffer changes; /* see script_version_changes */

    struct script *loaded; /* deployment.previous, if it is owned */
    bool answered;
    int64_t offered_at, renewed_at; /* monotonic */
    int64_t awaited_at; /* when a worker was last awaited; 0: there is none */
};

/** Does what is possible without waiting for other processes. Repeat it until
 * `done`, also after a transient error. Any other error has ended it; REFUSED
 * and CONFIG are those of plan_apply. Call it outside a transaction. */
enum status rollout_step(struct rollout *rollout, struct diag *diag) MUST_CHECK;

/** For a subcommand: repeats the steps, and reconnects. STOPPED if *stop was
 * set before any change. */
enum status rollout_run(struct rollout *rollout,
                        const volatile sig_atomic_t *stop,
                        struct diag *diag) MUST_CHECK;

/** Withdraws an offer that has changed nothing yet, and frees the rollout. */
void rollout_close(struct rollout *rollout);

/** Completes an expired offer that has begun, unless another process does, or
 * this one cannot load it. If that is refused, the offer is deleted, and the
 * reason is logged. */
enum status rollout_complete(struct application *app,
                             const struct release_head *head, const char *had,
                             struct diag *diag) MUST_CHECK;

/** For a start that deploys nothing: checks app->script, which is the current
 * release, and restores what it lacks in the database. */
enum status rollout_restart(struct deployment *deployment,
                            struct diag *diag) MUST_CHECK;

#endif
