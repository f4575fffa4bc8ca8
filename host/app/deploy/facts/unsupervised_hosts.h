/*
 * Unsupervised hosts -- the scripts of the hosts that run with `--workers 0`.
 * They keep no script record (script_record.h). Each stores its script version
 * once, and its instance's heartbeat then shows that those scripts still run.
 */
#ifndef HOST_APP_DEPLOY_FACTS_UNSUPERVISED_HOSTS_H
#define HOST_APP_DEPLOY_FACTS_UNSUPERVISED_HOSTS_H

#include "app/deploy/facts/release.h"

/** Stores the running scripts for a live instance, and deletes the rows of dead
 * ones. An instance that may have seemed dead must therefore call it again. */
enum status unsupervised_hosts_add(struct application *app,
                                   const char *instance,
                                   struct diag *diag) MUST_CHECK;

/** Sets *runs if such a host lives whose scripts follow the release. */
enum status unsupervised_hosts_follow(const struct state_table *state,
                                      const struct release *release, bool *runs,
                                      struct diag *diag) MUST_CHECK;

#endif
