/*
 * Projection switch -- what a deployment's transaction does to the stored
 * fingerprint of a projection that keeps its read models.
 */
#ifndef HOST_APP_DEPLOY_APPLY_PROJECTION_SWITCH_H
#define HOST_APP_DEPLOY_APPLY_PROJECTION_SWITCH_H

#include "app/deploy/facts/type_change.h"
#include "app/deploy/plan/plan.h"
#include "app/rebuild/side_by_side.h"

/** Whether the plan lets it continue with other types or sources. */
bool projection_switch_continues(const struct plan *plan, const char *name);

/** How the plan rebuilds it beside its live table. */
enum side_by_side_way projection_switch_way(const struct plan *plan,
                                            const char *name);

/** Whether --accept keeps the read models of another declaration. */
bool projection_switch_accepts(const struct plan *plan, const char *name);

/** The checkpoints of a changed projection must be locked. CONFLICT if it has
 * passed an event of a changed type since the plan. */
enum status projection_switch_apply(const struct plan *plan,
                                    const struct type_change *change,
                                    struct diag *diag) MUST_CHECK;

/** Lets the live table take new code at once, and sets *takes, if only its code
 * differs, and the former code is halted, cannot read new events, or has mixed
 * rows already. Its rebuild must have begun. */
enum status projection_switch_fix(const struct plan *plan,
                                  const struct type_change *change,
                                  struct consumer_row *live, bool *takes,
                                  struct diag *diag) MUST_CHECK;

#endif
