/*
 * Host deploy -- a running host's own deployment. It takes one step per round,
 * so that the host keeps working, and answers its own offer.
 */
#ifndef HOST_RUN_HOST_HOST_DEPLOY_H
#define HOST_RUN_HOST_HOST_DEPLOY_H

#include "base/status.h"

#include <stdbool.h>

struct host;

/** Begins to deploy the host's files, if they are due. */
enum status host_deploy_consider(struct host *host,
                                 struct diag *diag) MUST_CHECK;

/** Returns only transient errors. */
enum status host_deploy_step(struct host *host, bool *ended,
                             struct diag *diag) MUST_CHECK;

/** Ends a deployment, if there is one. */
void host_deploy_free(struct host *host);

#endif
