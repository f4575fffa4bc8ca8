/*
 * Rekeying -- stops the consumers that get other keys, on all hosts, until
 * deployment_activate. After a crash, adoption_try ends this hold.
 */
#ifndef HOST_APP_DEPLOY_APPLY_REKEYING_H
#define HOST_APP_DEPLOY_APPLY_REKEYING_H

#include "app/deploy/apply/deployment.h"
#include "app/deploy/plan/plan.h"

/** REFUSED: see app/deploy/facts/key_change.h. Release all holds after a
 * failure. */
enum status rekeying_hold(const struct deployment *deployment,
                          struct rekeying *holds, size_t count,
                          struct diag *diag) MUST_CHECK;

/** Returns a held consumer to its owner, if the database allows that. */
void rekeying_release(struct application *app, const struct rekeying *hold);

#endif
