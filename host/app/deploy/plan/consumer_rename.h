/*
 * Consumer rename -- `renamed_from` for listeners, sagas and routes. The
 * consumer keeps its id, and with it its checkpoints, undelivered messages and
 * delivery name. A host that still runs the former name has no lease under the
 * new one.
 */
#ifndef HOST_APP_DEPLOY_PLAN_CONSUMER_RENAME_H
#define HOST_APP_DEPLOY_PLAN_CONSUMER_RENAME_H

#include "app/deploy/plan/plan.h"

/** The caller sets the first two members, and frees the arena. */
struct consumer_rename {
    const struct plan *plan;
    const struct declaration *d;
    struct arena arena;
    struct consumer_row own, row; /* under the new and the former name */
    const char *former;           /* NULL if no rename is pending */
    const char *successor;        /* of its own name */
    const char *missed; /* a former name, although its own has started */
};

enum status consumer_rename_find(struct consumer_rename *rename,
                                 struct diag *diag) MUST_CHECK;

/** In the plan's transaction: sets *stored to the name under which the
 * declaration is registered until the plan is applied. Adds the findings about
 * its rename. */
enum status consumer_rename_inspect(struct plan *plan,
                                    const struct declaration *declaration,
                                    const char **stored,
                                    struct diag *diag) MUST_CHECK;

/** Sets *successor to the registered name that a later deployment has given the
 * declaration, or to NULL. It lives in `arena`. */
enum status consumer_rename_successor(struct application *app,
                                      const struct script *script,
                                      const struct declaration *declaration,
                                      struct arena *arena,
                                      const char **successor,
                                      struct diag *diag) MUST_CHECK;

#endif
