/*
 * Unhandled -- warns of events that lose their handler, and of those that were
 * passed after a rollback (engine/rows/missed_range.h).
 */
#ifndef HOST_APP_DEPLOY_PLAN_UNHANDLED_H
#define HOST_APP_DEPLOY_PLAN_UNHANDLED_H

#include "app/deploy/plan/plan.h"

/** In the plan's transaction: adds the declaration's findings. */
enum status unhandled_inspect(struct plan *plan, const struct declaration *d,
                              const char *title, struct diag *diag) MUST_CHECK;

/** Lists the types that lose their handler, as "'A', 'B'", or returns "". The
 * text lives in the plan. */
const char *unhandled_types(struct plan *plan, const struct declaration *d);

#endif
