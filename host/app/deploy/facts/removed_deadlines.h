/*
 * Removed deadlines -- the deadline handlers that deployments have taken from a
 * saga. Their deadlines wait until a deployment has the handler again.
 */
#ifndef HOST_APP_DEPLOY_FACTS_REMOVED_DEADLINES_H
#define HOST_APP_DEPLOY_FACTS_REMOVED_DEADLINES_H

#include "app/deploy/facts/manifest.h"

struct removed_deadlines {
    struct text *names;
    size_t count;
    size_t nearlier; /* the first names come from earlier deployments */
};

/** The handlers that are suspended once the declaration is deployed. The result
 * lives in `arena`. */
struct removed_deadlines
removed_deadlines_of(const struct manifest *previous,
                     const struct declaration *declaration,
                     struct arena *arena);

#endif
