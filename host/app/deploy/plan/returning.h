/*
 * Returning -- announces the dead letters that a deployment causes when it
 * brings back a handler that an ordinary deployment has removed.
 */
#ifndef HOST_APP_DEPLOY_PLAN_RETURNING_H
#define HOST_APP_DEPLOY_PLAN_RETURNING_H

#include "app/deploy/plan/plan.h"

/** In the caller's transaction. `progress` and `ranges` are those of the party
 * in one source. It searches at most `span` positions of each range. */
enum status returning_inspect(struct plan *plan, const struct party *party,
                              const struct progress *progress,
                              const struct missed_ranges *ranges, int64_t span,
                              const char *title, struct diag *diag) MUST_CHECK;

#endif
