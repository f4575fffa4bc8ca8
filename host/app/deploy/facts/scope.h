/*
 * Scope -- the stored sources and aggregates of a listener, saga or route, and
 * whether it has `renamed_from = false`. A program before 0.6.0 stores no
 * scope.
 */
#ifndef HOST_APP_DEPLOY_FACTS_SCOPE_H
#define HOST_APP_DEPLOY_FACTS_SCOPE_H

#include "engine/rows/aggregate_set.h"
#include "model/declaration.h"

#define SCOPE_KEY "scope" /* in the manifest */

struct scope {
    bool known; /* otherwise it has every source and aggregate */
    bool denies_moves;
    const struct text *sources, *aggregates;
    size_t nsources, naggregates;
};

/** The manifest's value for a declaration. It lives in `arena`. */
const char *scope_write(const struct declaration *declaration,
                        struct arena *arena);

/** The scope is unknown if `value` is NULL or describes another version. */
struct scope scope_read(const char *value, const char *version,
                        struct arena *arena);

bool scope_has_source(const struct scope *scope, const char *source);

/** Only the event store is filtered by aggregates. */
struct aggregate_set scope_aggregates(const struct scope *scope,
                                      const char *source);
struct aggregate_set scope_declared(const struct declaration *declaration,
                                    const char *source);

#endif
