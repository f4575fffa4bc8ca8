/*
 * Deployment -- makes a host's scripts the owner of their consumers
 * (consumer/store/owner.h). Starting a host and reloading it are deployments.
 * Replacing a worker is not.
 */
#ifndef HOST_APP_DEPLOYMENT_H
#define HOST_APP_DEPLOYMENT_H

#include "app/application.h"

struct deployment {
    struct application *app;
    const struct script *script;
    /* Instances that switch to the same scripts. They are not fenced, so that
     * they can finish their batches and sends. */
    const struct text *instances;
    size_t ninstances;
};

/** Takes over all registered consumers of the scripts in one transaction, and
 * fences the hosts that ran another version. Writes nothing if the scripts
 * already own them. */
enum status deployment_claim(const struct deployment *deployment,
                             struct diag *diag) MUST_CHECK;

struct deployment_rivals {
    size_t owned;   /* number of consumers that another version owns */
    size_t running; /* number of those consumers that a live instance runs */
};

enum status deployment_rivals(const struct deployment *deployment,
                              struct deployment_rivals *rivals,
                              struct diag *diag) MUST_CHECK;

#endif
