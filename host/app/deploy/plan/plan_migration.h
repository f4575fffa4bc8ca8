/*
 * Plan of a migration -- the plan for a database of an earlier release. The
 * migration locks that release out, so its findings must be known beforehand.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_MIGRATION_H
#define HOST_APP_DEPLOY_PLAN_PLAN_MIGRATION_H

#include "app/deploy/plan/plan.h"

/** Like plan_make, after application_reach has failed with schema_is_older. It
 * connects the application for reading, and disconnects it again. */
enum status plan_migration_make(struct plan *plan,
                                struct diag *diag) MUST_CHECK;

#endif
