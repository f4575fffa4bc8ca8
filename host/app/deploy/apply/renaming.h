/*
 * Renaming -- writes the renames of app/deploy/plan/consumer_rename.h.
 */
#ifndef HOST_APP_DEPLOY_APPLY_RENAMING_H
#define HOST_APP_DEPLOY_APPLY_RENAMING_H

#include "app/deploy/plan/plan.h"

/** Applies the plan's renames. */
enum status renaming_apply(const struct plan *plan,
                           struct diag *diag) MUST_CHECK;

/** Repeats a rename of the running scripts that a failover has lost. */
enum status renaming_restore(struct application *app,
                             const struct declaration *declaration,
                             struct diag *diag) MUST_CHECK;

#endif
