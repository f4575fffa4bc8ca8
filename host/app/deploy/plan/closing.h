/*
 * Closing -- checks that every writer will respect an aggregate's `closes`, and
 * that new consumers need no archived events.
 */
#ifndef HOST_APP_DEPLOY_PLAN_CLOSING_H
#define HOST_APP_DEPLOY_PLAN_CLOSING_H

#include "app/application.h"
#include "store/schema/state_table.h"

struct plan; /* app/deploy/plan/plan.h */

/** Whether the schema version still admits programs before 0.4.0. */
enum status closing_admits_older(struct application *app, bool *admits,
                                 struct diag *diag) MUST_CHECK;

/** An inspection of the plan. REFUSED if a type is about to become closable
 * while an older host or append routine is present. */
enum status closing_inspect(struct plan *plan, struct diag *diag) MUST_CHECK;

/** An inspection of the plan, after that of the consumers: the new consumers
 * and the tags that need archived events. */
enum status closing_inspect_archives(struct plan *plan,
                                     struct diag *diag) MUST_CHECK;

/** Finds the first aggregate that closes and is not stored yet, or NULL. */
enum status closing_find_new(const struct state_table *state,
                             const struct script *script,
                             const struct declaration **found,
                             struct diag *diag) MUST_CHECK;

/** Adds the aggregate to a refusal of closing_check_writers. */
enum status closing_explain(const struct declaration *d, enum status status,
                            struct diag *diag) MUST_CHECK;

/** REFUSED if a host or an append routine knows nothing of closed streams. */
enum status closing_check_writers(struct application *app,
                                  struct diag *diag) MUST_CHECK;

#endif
