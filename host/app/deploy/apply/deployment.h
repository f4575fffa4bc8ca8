/*
 * Deployment -- makes a host's scripts the owner of their consumers
 * (engine/rows/owner.h). Starting a host and reloading it are deployments.
 * Replacing a worker is not.
 */
#ifndef HOST_APP_DEPLOY_APPLY_DEPLOYMENT_H
#define HOST_APP_DEPLOY_APPLY_DEPLOYMENT_H

#include "app/application.h"
#include "engine/rows/owner.h"

#define DEPLOYMENT_INTERRUPTED                                                 \
    "; the deployment was interrupted, and the next start or reload "          \
    "completes it"

struct deployment {
    struct application *app;
    struct script *script;
    /* Instances that switch to the same scripts. They are not fenced, so that
     * they can finish their batches and sends. */
    const struct text *instances;
    size_t ninstances;
    bool accept;     /* `reload --accept` */
    bool has_tables; /* the testing kit has called deploy_tables_prepare */
    struct buffer *findings; /* if set, plan_apply stores them as JSON */
    int64_t
        newest; /* if not 0: the newest release that contest_start has seen */
};

/** Takes over all registered consumers of the scripts in one transaction, and
 * fences the hosts that ran another version. Then the features activate their
 * work. REFUSED: see app/deploy/facts/key_change.h. CONFLICT if later scripts
 * were deployed since the contest. */
enum status deployment_activate(const struct deployment *deployment,
                                struct diag *diag) MUST_CHECK;

/** The part of deployment_activate that concerns no consumer. */
enum status deployment_activate_features(const struct deployment *deployment,
                                         struct diag *diag) MUST_CHECK;

/** Queues the fence of a consumer's leases; the caller has locked its
 * checkpoints. With `all`, the deployment's own instances are fenced too. */
enum status deployment_fence(const struct deployment *deployment,
                             const struct consumer_name *name, bool all,
                             struct diag *diag) MUST_CHECK;

#endif
