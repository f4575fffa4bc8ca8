/*
 * Plan consumer -- the findings about each declared consumer. Part of
 * app/deploy/plan/plan.h.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_CONSUMER_H
#define HOST_APP_DEPLOY_PLAN_PLAN_CONSUMER_H

#include "app/deploy/plan/plan.h"
#include "engine/rows/registry.h"

enum status plan_consumers(struct plan *plan, struct diag *diag) MUST_CHECK;

/** For `resume --accept`, in its transaction: REFUSED unless the projection of
 * the loaded scripts can keep its read models. It aligns the partitions where a
 * new key needs that. */
enum status plan_consumer_accept(struct application *app,
                                 const struct consumer_row *row,
                                 const char *name,
                                 struct diag *diag) MUST_CHECK;

#endif
