/*
 * Job routes -- the deferred listeners of each typed event in the scripts that
 * were deployed last. An emitter with other scripts creates their jobs too, so
 * a new listener misses no event during a rolling deployment.
 *
 * A route is a row of MOONTIDE_STATE, named by the event type and keyed by the
 * listener. Its value has the scripts' version and the listener's former names,
 * each followed by a newline.
 */
#ifndef HOST_MODEL_TYPED_JOB_ROUTES_H
#define HOST_MODEL_TYPED_JOB_ROUTES_H

#include "model/typed/typed_store.h"
#include "store/schema/state_table.h"

struct job_route {
    const char *type;
    struct declaration listener; /* has only its names */
};

struct job_routes {
    struct job_route *items; /* in env->arena */
    size_t count;
};

/** Reads the routes of these scripts' typed events to listeners that the
 * scripts lack. The same round trip reads the database's clock. */
enum status job_routes_read(const struct typed_env *env,
                            struct job_routes *routes, int64_t *now,
                            struct diag *diag) MUST_CHECK;

/** Like job_routes_read, without the clock. */
enum status job_routes_list(const struct typed_env *env,
                            const struct state_table *state,
                            struct job_routes *routes,
                            struct diag *diag) MUST_CHECK;

/** Replaces the routes of the scripts' event types, in the caller's
 * transaction. */
enum status job_routes_deploy(const struct typed_env *env,
                              struct diag *diag) MUST_CHECK;

#endif
