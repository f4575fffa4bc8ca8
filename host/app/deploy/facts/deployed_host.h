/*
 * Deployed host -- whether a running host has the scripts that were deployed
 * last. Such a host may be unable to run a consumer, for example a saga that
 * needs a removed step.
 */
#ifndef HOST_APP_DEPLOY_FACTS_DEPLOYED_HOST_H
#define HOST_APP_DEPLOY_FACTS_DEPLOYED_HOST_H

#include "app/deploy/facts/release.h"

/** Sets *runs if this host or a supervised one has the last deployed scripts
 * among those that declare the name. */
enum status deployed_host_runs(struct application *app,
                               const struct release *release,
                               const struct manifest *manifest,
                               const char *name, bool *runs,
                               struct diag *diag) MUST_CHECK;

#endif
