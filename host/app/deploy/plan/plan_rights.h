/*
 * Plan of rights -- finds the privileges of a role (store/schema/roles.h) that
 * a user lacks, on the host's tables and on those that the scripts declare.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_RIGHTS_H
#define HOST_APP_DEPLOY_PLAN_PLAN_RIGHTS_H

#include "app/deploy/plan/plan.h"

enum status plan_rights(struct plan *plan, struct diag *diag) MUST_CHECK;

/** For a start that was denied access to a table before its plan. If the user
 * lacks privileges of a host, appends them to the error and makes it REFUSED.
 * The application must not be connected. */
enum status plan_rights_explain(struct application *app,
                                struct diag *diag) MUST_CHECK;

#endif
