/*
 * Plan queries -- tries each declared query before its scripts are deployed.
 */
#ifndef HOST_FEATURE_QUERY_PLAN_QUERIES_H
#define HOST_FEATURE_QUERY_PLAN_QUERIES_H

#include "app/deploy/plan/plan.h"

enum status plan_queries(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
