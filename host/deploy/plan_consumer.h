/*
 * Plan consumer -- the findings about each declared consumer. Part of
 * deploy/plan.h.
 */
#ifndef HOST_DEPLOY_PLAN_CONSUMER_H
#define HOST_DEPLOY_PLAN_CONSUMER_H

#include "consumer/store/registry.h"
#include "deploy/plan.h"

enum status plan_consumers(struct plan *plan, struct diag *diag) MUST_CHECK;

/** For `resume --accept`, in its transaction: REFUSED unless the projection of
 * the loaded scripts can keep its read models. It aligns the partitions where a
 * new key needs that. */
enum status plan_consumer_accept(struct application *app,
                                 const struct consumer_row *row,
                                 const char *name,
                                 struct diag *diag) MUST_CHECK;

#endif
