/*
 * Contracts -- remembers the `fields` of each event type's newest revision, and
 * warns when they change so that stored events may no longer match.
 */
#ifndef HOST_APP_DEPLOY_PLAN_CONTRACTS_H
#define HOST_APP_DEPLOY_PLAN_CONTRACTS_H

#include "app/deploy/plan/plan.h"

/** Compares the event types with the stored contracts. Without the table or its
 * privileges, a reload compares them with the running scripts. */
enum status contracts_inspect(struct plan *plan, struct diag *diag) MUST_CHECK;

/** Stores the compatible contracts. No transaction may be open. */
enum status contracts_store(struct application *app,
                            const struct script *script,
                            struct diag *diag) MUST_CHECK;

#endif
