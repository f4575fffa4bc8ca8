/*
 * Plan first names -- the findings about renamed inboxes and outboxes.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_FIRST_NAMES_H
#define HOST_APP_DEPLOY_PLAN_PLAN_FIRST_NAMES_H

#include "app/deploy/plan/plan.h"

/** CONFIG if two declarations would share their rows. */
enum status plan_first_names(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
