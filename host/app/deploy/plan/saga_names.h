/*
 * Saga names -- finds the steps, replies, deadlines, associations and state
 * revisions that stored sagas refer to, and that the scripts no longer have.
 */
#ifndef HOST_APP_DEPLOY_PLAN_SAGA_NAMES_H
#define HOST_APP_DEPLOY_PLAN_SAGA_NAMES_H

#include "app/deploy/plan/plan.h"

struct saga_names {
    struct plan *plan;
    const char *name, *title;         /* of the findings */
    const struct declaration *stored; /* under the name of its instances */
    const char *deadlines; /* MANIFEST_DEADLINES of the predecessor, or NULL */
    const char *replies;   /* MANIFEST_REPLIES of the predecessor, or NULL */
    const struct predecessor *former;
};

/** Adds a finding for each kind of lost name, in the plan's transaction. */
enum status saga_names_inspect(const struct saga_names *saga,
                               struct diag *diag) MUST_CHECK;

#endif
