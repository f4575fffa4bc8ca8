/*
 * Plan sources -- inspects the stores of table sources for `plan` and `reload`.
 * A start makes the same inspection in the background, and logs its findings.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_SOURCES_H
#define HOST_APP_DEPLOY_PLAN_PLAN_SOURCES_H

#include "app/deploy/plan/plan.h"

enum status plan_sources(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
