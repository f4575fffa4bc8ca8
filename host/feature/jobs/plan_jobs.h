/*
 * Plan of jobs -- the findings about deferred listeners and schedules.
 */
#ifndef HOST_FEATURE_JOBS_PLAN_JOBS_H
#define HOST_FEATURE_JOBS_PLAN_JOBS_H

#include "app/deploy/plan/plan.h"

enum status plan_jobs_listeners(struct plan *plan,
                                struct diag *diag) MUST_CHECK;
enum status plan_jobs_schedules(struct plan *plan,
                                struct diag *diag) MUST_CHECK;

#endif
