/*
 * Plan apply -- the part of a deployment that precedes its consumers: it makes
 * the plan, and prepares the tables and projections. deployment_activate
 * completes the deployment.
 *
 * The plan, the trials and app/rebuild/table_setup.h can refuse, and then
 * change nothing. A later failure is an interruption. Every step can be
 * repeated, so the next start or reload completes the deployment.
 */
#ifndef HOST_APP_DEPLOY_APPLY_PLAN_APPLY_H
#define HOST_APP_DEPLOY_APPLY_PLAN_APPLY_H

#include "app/deploy/apply/deployment.h"

/** It is a reload unless deployment->script is the application's script.
 * REFUSED or CONFIG: a finding or a trial refuses the deployment. */
enum status plan_apply(struct deployment *deployment,
                       struct diag *diag) MUST_CHECK;

#endif
