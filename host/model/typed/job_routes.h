/*
 * Job routes -- the deferred listeners of each typed event in the scripts that
 * were deployed last. An emitter with other scripts creates their jobs too, so
 * a new listener misses no event during a rolling deployment.
 *
 * A route is a row of MOONTIDE_STATE, named by the event type and keyed by the
 * listener. Its value has the scripts' version and the listener's former names,
 * each followed by a newline. Without that table, there are no routes.
 *
 * The routes also reveal a start of 0.4.0, which leaves no other record without
 * a supervisor. A deployment signs each route, and its listener's release
 * number in the manifest, with a final "+" that all readers ignore. Version
 * 0.5.0 rewrites both values without it, and 0.4.0 rewrites only the route.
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
    bool marks;    /* see job_routes_set_marks and job_routes_defer_marks */
    bool by_older; /* 0.4.0 has deployed a route of these event types */
};

/** Reads the routes of these scripts' typed events to listeners that the
 * scripts lack. The same round trip reads the database's clock. CONFLICT once
 * when the table can no longer be read; it is then tried again later. */
enum status job_routes_read(const struct typed_env *env,
                            struct job_routes *routes, int64_t *now,
                            struct diag *diag) MUST_CHECK;

/** Reads only the items of job_routes_read, and needs no right to write. */
enum status job_routes_list(const struct typed_env *env,
                            const struct state_table *state,
                            struct job_routes *routes,
                            struct diag *diag) MUST_CHECK;

/** Replaces the routes of the scripts' event types, in the caller's
 * transaction. */
enum status job_routes_deploy(const struct typed_env *env,
                              struct diag *diag) MUST_CHECK;

/** Tells the emitters whether to mark new jobs (job_mark). An earlier release
 * would run a marked job with another idempotency key. It is stored as a route
 * without a type, and only if it changes. */
enum status job_routes_set_marks(const struct state_table *state, bool marks,
                                 struct diag *diag) MUST_CHECK;

/** Keeps new jobs unmarked for seven days from now, because a host of 0.4.0 may
 * still run or come back. The end is stored as another route without a type. */
enum status job_routes_defer_marks(const struct state_table *state,
                                   struct diag *diag) MUST_CHECK;

#endif
