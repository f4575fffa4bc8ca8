/*
 * Plan apply -- the part of a deployment that precedes its consumers: it makes
 * the plan, and prepares the tables and projections. deployment_claim completes
 * the deployment.
 *
 * The steps that can be refused come first, and change nothing that the running
 * scripts use. Every step can be repeated, so the next start completes an
 * interrupted deployment.
 */
#ifndef HOST_DEPLOY_PLAN_APPLY_H
#define HOST_DEPLOY_PLAN_APPLY_H

#include "deploy/deployment.h"

/** It is a reload unless deployment->script is the application's script.
 * REFUSED or CONFIG: a finding or a trial refuses the deployment. */
enum status plan_apply(struct deployment *deployment,
                       struct diag *diag) MUST_CHECK;

#endif
