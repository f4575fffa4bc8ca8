/*
 * Contracts -- warns when the `fields` of an event type's newest revision
 * change so that stored events may no longer match.
 */
#ifndef HOST_APP_DEPLOY_PLAN_CONTRACTS_H
#define HOST_APP_DEPLOY_PLAN_CONTRACTS_H

#include "app/deploy/plan/plan.h"

/** Compares the event types with the stored contracts. */
enum status contracts_inspect(struct plan *plan, struct diag *diag) MUST_CHECK;

/** Rows of the table of contracts. */
struct contracts {
    struct db_table table;
    struct db_value *rows;
    size_t count;
};

/** Lists the new and the compatibly changed contracts in `arena`. */
enum status contracts_find_changed(struct application *app,
                                   const struct script *script,
                                   struct arena *arena,
                                   struct contracts *changed,
                                   struct diag *diag) MUST_CHECK;

#endif
