/*
 * Contracts -- remembers the `fields` of each event type's newest revision, and
 * warns when they change so that stored events may no longer match.
 */
#ifndef HOST_DEPLOY_CONTRACTS_H
#define HOST_DEPLOY_CONTRACTS_H

#include "app/application.h"

/**
 * Compares the script's event types with the stored contracts, and stores the
 * compatible ones. Without the table or its privileges, it compares with
 * `former` (may be NULL). No transaction may be open.
 */
enum status contracts_review(struct application *app,
                             const struct script *script,
                             const struct script *former,
                             struct diag *diag) MUST_CHECK;

#endif
