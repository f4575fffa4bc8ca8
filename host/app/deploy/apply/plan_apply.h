/*
 * Plan apply -- makes a deployment's plan, prepares its tables, and calls
 * deployment_activate.
 *
 * The plan, the trials and app/rebuild/table_setup.h can refuse, and then
 * change nothing. A later failure is an interruption. Every step can be
 * repeated, so any process can complete the deployment.
 */
#ifndef HOST_APP_DEPLOY_APPLY_PLAN_APPLY_H
#define HOST_APP_DEPLOY_APPLY_PLAN_APPLY_H

#include "app/deploy/apply/deployment.h"

/** Without an offer, it only restores what the current release lacks.
 * REFUSED or CONFIG: a finding or a trial refuses the deployment. */
enum status plan_apply(struct deployment *deployment,
                       struct diag *diag) MUST_CHECK;

/** Returns the refusal of the plan, and changes nothing. */
enum status plan_apply_check(struct deployment *deployment,
                             struct diag *diag) MUST_CHECK;

#endif
