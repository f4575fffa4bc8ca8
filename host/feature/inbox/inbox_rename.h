/*
 * Inbox rename -- finds a new inbox whose source an undeclared inbox has read
 *. With another group, it would store every message again, so it
 * starts paused.
 */
#ifndef HOST_FEATURE_INBOX_INBOX_RENAME_H
#define HOST_FEATURE_INBOX_INBOX_RENAME_H

#include "app/deploy/apply/deployment.h"
#include "app/deploy/plan/plan.h"

enum status inbox_rename_inspect(struct plan *plan,
                                 struct diag *diag) MUST_CHECK;

/** Pauses such an inbox, unless the deployment was accepted. Either way, later
 * deployments leave it alone. */
enum status inbox_rename_hold(const struct deployment *deployment,
                              struct diag *diag) MUST_CHECK;

#endif
