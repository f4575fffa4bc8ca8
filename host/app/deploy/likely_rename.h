/*
 * Likely rename -- finds a deployment that removes a consumer with effects, and
 * adds one that would repeat them.
 */
#ifndef HOST_APP_DEPLOY_LIKELY_RENAME_H
#define HOST_APP_DEPLOY_LIKELY_RENAME_H

#include "app/deploy/plan.h"

/** In the plan's transaction: adds a finding for each new consumer that would
 * act on events that the undeclared consumer `removed` has passed. */
enum status likely_rename_inspect(struct plan *plan,
                                  const struct consumer_name *removed,
                                  struct diag *diag) MUST_CHECK;

#endif
