/*
 * Undeclared -- finds consumers that exist in the database but not in the
 * scripts, because their declarations were removed or renamed. (A renamed
 * consumer starts from scratch.) Nothing runs them, which is easy to miss.
 */
#ifndef HOST_APP_DEPLOY_PLAN_UNDECLARED_H
#define HOST_APP_DEPLOY_PLAN_UNDECLARED_H

#include "app/deploy/plan/plan.h"

/**
 * Counts the active sagas of a type, in the caller's transaction. The count is
 * 0 for other consumers.
 */
enum status undeclared_sagas(struct application *app, const char *type,
                             const char *name, int64_t *count,
                             struct diag *diag) MUST_CHECK;

/**
 * Appends the consequences and the remedy to a sentence about an undeclared
 * consumer. `sagas` is its number of active sagas.
 */
void undeclared_remedy(const char *type, const char *name, int64_t sagas,
                       struct buffer *sentence);

/** Adds a finding for each of them. */
enum status undeclared_inspect(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
