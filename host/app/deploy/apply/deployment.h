/*
 * Deployment -- the switch from the current release to the next one.
 * app/deploy/apply/rollout.h is the whole procedure.
 */
#ifndef HOST_APP_DEPLOY_APPLY_DEPLOYMENT_H
#define HOST_APP_DEPLOY_APPLY_DEPLOYMENT_H

#include "app/application.h"
#include "app/deploy/apply/fence.h"
#include "app/deploy/facts/type_scan.h"
#include "engine/rows/registry.h"
#include "engine/rows/worker_row.h"

#define DEPLOYMENT_INTERRUPTED                                                 \
    "; the deployment was interrupted, so deploy again to complete it"

struct plan; /* app/deploy/plan/plan.h */

struct deployment {
    struct application *app;
    struct script *script;
    enum release_origin origin;
    enum release_accepts accepts;
    bool has_tables; /* the testing kit has called deploy_tables_prepare */
    struct buffer *findings; /* if set, plan_apply stores them as JSON */
    /* If set, the switch writes it, so the release has a host from the start.
     */
    const struct worker_row *worker;

    struct release_row current; /* its number is 0 before the first one */
    struct release_row offer;   /* its number is 0 in rollout_restart */
    /* The scripts of `current`. NULL if there are none, or if they do not load;
     * `unloaded` then has the reason. */
    struct script *previous;
    struct diag unloaded;
    struct type_scan scan;   /* what its plans have searched */
    const struct plan *plan; /* set during the switch */
    struct fence *fence;     /* likewise */
};

/** Extends the offer, in its own transaction. CONFLICT if it has ended. */
enum status deployment_renew(const struct deployment *deployment,
                             struct diag *diag) MUST_CHECK;

/** Call it before the first change. CONFLICT if another deployment has come
 * between. */
enum status deployment_begin(struct deployment *deployment,
                             struct diag *diag) MUST_CHECK;

/** Makes the offer the current release and fences the changed consumers, in one
 * transaction. REFUSED: see app/deploy/facts/key_change.h. */
enum status deployment_activate(struct deployment *deployment,
                                struct diag *diag) MUST_CHECK;

#endif
