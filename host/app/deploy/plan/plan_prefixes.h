/*
 * Plan of prefixes -- finds the projections whose tables another application in
 * the same schema writes too. `schema.prefix` does not rename those tables.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_PREFIXES_H
#define HOST_APP_DEPLOY_PLAN_PLAN_PREFIXES_H

#include "app/deploy/plan/plan.h"

/** Skips the applications whose consumers the user cannot read. */
enum status plan_prefixes(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
