/*
 * Plan sources -- inspects the stores of table sources for `moontide plan`. A
 * host makes the same inspection in the background, so that a slow store delays
 * neither a start nor a reload.
 */
#ifndef HOST_DEPLOY_PLAN_SOURCES_H
#define HOST_DEPLOY_PLAN_SOURCES_H

#include "deploy/plan.h"

enum status plan_sources(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
