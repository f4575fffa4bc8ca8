/*
 * Unhandled -- warns of events that lose their handler, and remembers those
 * that a rollback passes.
 */
#ifndef HOST_APP_DEPLOY_PLAN_UNHANDLED_H
#define HOST_APP_DEPLOY_PLAN_UNHANDLED_H

#include "app/deploy/plan/plan.h"

/** In the plan's transaction: adds the declaration's findings. */
enum status unhandled_inspect(struct plan *plan, const struct declaration *d,
                              const char *title, struct diag *diag) MUST_CHECK;

/** In the deployment's transaction: opens a range of positions for each type
 * that a rollback drops, and closes it when the type returns. `accept` deletes
 * the earlier ranges. */
enum status unhandled_record(const struct moves *moves, bool accept,
                             struct diag *diag) MUST_CHECK;

#endif
