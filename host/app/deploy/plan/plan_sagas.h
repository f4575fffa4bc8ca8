/*
 * Plan sagas -- finds new sagas that would act on past events, and the effects
 * of a new `id` function on commands and active sagas.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_SAGAS_H
#define HOST_APP_DEPLOY_PLAN_PLAN_SAGAS_H

#include "app/deploy/plan/plan.h"

/** Adds its findings. No transaction may be open. */
enum status plan_sagas(struct plan *plan, struct diag *diag) MUST_CHECK;

/** For a saga with another id function. */
void plan_sagas_inspect_payloads(struct plan *plan,
                                 const struct declaration *declaration,
                                 const char *stored_name);

#endif
