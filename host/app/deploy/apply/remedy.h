/*
 * Remedy -- an operation, such as a rebuild, that a deployment runs before its
 * first change. The workers have stopped the changed consumers by then, so none
 * halts, and a refusal of the operation deploys nothing.
 */
#ifndef HOST_APP_DEPLOY_APPLY_REMEDY_H
#define HOST_APP_DEPLOY_APPLY_REMEDY_H

#include "app/deploy/apply/deployment.h"

/** app->script must be the scripts that are being deployed. */
struct remedy {
    enum status (*run)(void *arg, struct diag *diag);
    void *arg;
    const char *rebuilds; /* the projection that `run` rebuilds, or NULL */

    bool done;
    enum status failure; /* of `run`, if it was transient; see remedy_apply */
};

/** Returns the refusal that the plan would have after the remedy. */
enum status remedy_check(const struct remedy *remedy,
                         const struct deployment *deployment,
                         struct diag *diag) MUST_CHECK;

/** Checks, begins the deployment and runs the operation. A transient error of
 * the operation becomes FAILED, because consumers would wait for its retries.
 */
enum status remedy_apply(struct remedy *remedy, struct deployment *deployment,
                         struct diag *diag) MUST_CHECK;

#endif
