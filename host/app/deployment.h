/*
 * Deployment -- makes a host's scripts the owner of their consumers
 * (consumer/store/owner.h). Starting a host and reloading it are deployments.
 * Replacing a worker is not.
 */
#ifndef HOST_APP_DEPLOYMENT_H
#define HOST_APP_DEPLOYMENT_H

#include "app/application.h"
#include "consumer/store/owner.h"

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

/** What deployment_adopt has seen of one consumer. Initially zero. */
struct deployment_absence {
    struct owner owner;
    int64_t since; /* monotonic time when no instance ran it first, or 0 */
};

/** Call it repeatedly for a consumer that another version owns. If that version
 * differs only in its code, and no instance has run the consumer for two
 * heartbeats, lets any code run it until the next deployment. */
enum status deployment_adopt(struct application *app,
                             const struct declaration *declaration,
                             struct deployment_absence *absence,
                             struct diag *diag) MUST_CHECK;

#endif
