/*
 * Contracts store -- remembers the `fields` of each event type's newest
 * revision, for app/deploy/plan/contracts.h.
 */
#ifndef HOST_APP_DEPLOY_APPLY_CONTRACTS_STORE_H
#define HOST_APP_DEPLOY_APPLY_CONTRACTS_STORE_H

#include "app/application.h"

/** Stores the compatible contracts. No transaction may be open. */
enum status contracts_store(struct application *app,
                            const struct script *script,
                            struct diag *diag) MUST_CHECK;

#endif
