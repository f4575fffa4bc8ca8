/*
 * Plan decimals -- reports the columns of store/schema/decimal_columns.h.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_DECIMALS_H
#define HOST_APP_DEPLOY_PLAN_PLAN_DECIMALS_H

#include "app/deploy/plan/plan.h"

enum status plan_decimals(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
