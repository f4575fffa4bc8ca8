/*
 * Listener tables -- compares the changed `tables` files of listeners with the
 * database. A file only creates missing tables, so an existing one can differ.
 */
#ifndef HOST_APP_DEPLOY_PLAN_LISTENER_TABLES_H
#define HOST_APP_DEPLOY_PLAN_LISTENER_TABLES_H

#include "app/deploy/plan/plan.h"

/** An inspection of the plan: missing columns, and tables that no host creates.
 */
enum status listener_tables_inspect(struct plan *plan,
                                    struct diag *diag) MUST_CHECK;

/** Returns REFUSED with the difference if a table does not match the file. */
typedef enum status (*listener_tables_fn)(struct application *app,
                                          const struct declaration *listener,
                                          struct diag *diag);

/** Adds a finding for each new or changed file that `check` refuses, unless the
 * listener has one. */
enum status listener_tables_each(struct plan *plan, listener_tables_fn check,
                                 struct diag *diag) MUST_CHECK;

#endif
