/*
 * Step order -- records which steps of a saga have followed which, and finds
 * the sagas that would skip a moved step (model/saga/saga_moved.h).
 */
#ifndef HOST_APP_DEPLOY_FACTS_STEP_ORDER_H
#define HOST_APP_DEPLOY_FACTS_STEP_ORDER_H

#include "app/application.h"
#include "app/deploy/facts/manifest.h"

/** The saga's entry once the declaration is deployed. It lives in `arena`. */
struct state_row step_order_entry(const struct manifest *stored,
                                  const struct declaration *declaration,
                                  struct arena *arena);

/** REFUSED if, with this value of the entry, a saga would skip a step. */
enum status step_order_check(const struct application *app,
                             const struct declaration *declaration,
                             const char *json, struct diag *diag) MUST_CHECK;

#endif
