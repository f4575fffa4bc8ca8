/*
 * Closing -- checks that new consumers and tags need no archived events.
 */
#ifndef HOST_APP_DEPLOY_PLAN_CLOSING_H
#define HOST_APP_DEPLOY_PLAN_CLOSING_H

#include "app/application.h"

struct plan; /* app/deploy/plan/plan.h */

/** An inspection of the plan, after that of the consumers: the new consumers
 * and the tags that need archived events. */
enum status closing_inspect_archives(struct plan *plan,
                                     struct diag *diag) MUST_CHECK;

#endif
