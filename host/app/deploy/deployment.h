/*
 * Deployment -- makes a host's scripts the owner of their consumers
 * (engine/rows/owner.h). Starting a host and reloading it are deployments.
 * Replacing a worker is not.
 */
#ifndef HOST_APP_DEPLOY_DEPLOYMENT_H
#define HOST_APP_DEPLOY_DEPLOYMENT_H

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
};

/** Takes over all registered consumers of the scripts in one transaction, and
 * fences the hosts that ran another version. Writes nothing if the scripts
 * already own them. Then the features claim their work.
 * REFUSED: see app/deploy/key_change.h. */
enum status deployment_claim(const struct deployment *deployment,
                             struct diag *diag) MUST_CHECK;

/** Queues the fence of a consumer's leases; the caller has locked its
 * checkpoints. With `all`, the deployment's own instances are fenced too. */
enum status deployment_fence(const struct deployment *deployment,
                             const struct consumer_name *name, bool all,
                             struct diag *diag) MUST_CHECK;

/** Sets *runs if a live instance runs the consumer. */
enum status deployment_is_running(struct application *app,
                                  const struct declaration *d, bool *runs,
                                  struct diag *diag) MUST_CHECK;

enum deployment_verdict {
    /* no consumer is to be taken back, or live hosts run the consumers */
    DEPLOYMENT_LEAVE,
    DEPLOYMENT_TAKE,
    DEPLOYMENT_WAIT, /* the other hosts may be dead; call again */
};

/** The state of deployment_contest between its calls. Initially zero. */
struct deployment_contest {
    enum deployment_verdict verdict;
    char note[DIAG_MESSAGE_SIZE]; /* the verdict for the operator, or empty */
    int64_t since;                /* monotonic time of the first call */
    /* the other hosts' latest heartbeat as of `since` */
    int64_t heartbeat;
};

/** Decides whether running scripts should take back the consumers that a later
 * deployment owns. Without `force`, the scripts take them back only if the
 * hosts of that deployment have left or send no heartbeats. */
enum status deployment_contest(struct application *app, bool force,
                               struct deployment_contest *contest,
                               struct diag *diag) MUST_CHECK;

struct deployment_rivals;

/** Counts a declaration that a later deployment has taken, for a feature. */
void deployment_count_rival(struct deployment_rivals *rivals, const char *kind,
                            const char *name);

/** What deployment_adopt has seen of one consumer. Initially zero. */
struct deployment_absence {
    struct owner owner;
    /* monotonic time since which no instance has run the consumer, or 0 */
    int64_t since;
    bool logged;
};

/** Call it repeatedly for a consumer that another version owns. It acts once no
 * instance has run the consumer for two heartbeats. If the owner differs only
 * in its code, any code may then run the consumer until the next deployment.
 * Otherwise the consumer is recorded as abandoned (owner_await). */
enum status deployment_adopt(struct application *app,
                             const struct declaration *declaration,
                             struct deployment_absence *absence,
                             struct diag *diag) MUST_CHECK;

#endif
