/*
 * Feature -- the hooks by which a folder of host/feature joins the program.
 * front/features.c lists the features, and no lower folder names one. Any hook
 * may be NULL. The features are called in the order of that list.
 */
#ifndef HOST_APP_FEATURE_H
#define HOST_APP_FEATURE_H

#include "app/application.h"

struct consumer;
struct deployment;

struct high_water_mark;
struct plan;
struct delivery_name;
struct route;
struct operate_result;

enum feature_phase {
    /* Checks need no database. `status` skips the settings, because it may run
     * without the hosts' secrets. */
    FEATURE_CHECK_SETTINGS,
    FEATURE_CHECK_SCRIPTS,
    FEATURE_ACCEPT_TYPES, /* after the tables of typed events exist */
    FEATURE_PHASES
};

/** The places of a feature's findings in a plan. */
enum feature_finding {
    FEATURE_BEFORE_CONSUMERS,
    FEATURE_BEFORE_ARCHIVES,
    FEATURE_BEFORE_CONTRACTS,
    FEATURE_FINDINGS
};

struct feature_deploy {
    enum status (*phase[FEATURE_PHASES])(struct application *,
                                         const struct script *, struct diag *);
    /** Only reads; see INSPECTIONS in app/deploy/plan/plan.c. */
    enum status (*plan[FEATURE_FINDINGS])(struct plan *, struct diag *);
    /** Writes in the transaction of the switch. */
    enum status (*record)(const struct deployment *, struct diag *);
};

/** Runs the declarations of the kind DECLARATION_ROUTE. */
struct feature_route {
    struct route *(*create)(const struct declaration *, struct handler,
                            const struct delivery_name *);
    struct applier (*applier)(struct route *);
    /** Replaces step_consumer. */
    enum status (*step)(struct route *, struct consumer *,
                        const struct high_water_mark *, bool *worked,
                        struct diag *);
    /** Whether a new owner of its leases would repeat work. */
    bool (*is_busy)(const struct route *);
    void (*free)(struct route *);
};

/** The lists end with NULL. */
struct feature {
    const struct op *const *ops; /* app/ops/ops.h */
    struct feature_deploy deploy;
    /** Sets the result only if it has unsubscribed something of that name. */
    enum status (*unsubscribe)(struct application *, const char *name,
                               struct operate_result *, struct diag *);
    const struct host_task *const *tasks; /* run/host/host_tasks.h */
    const struct status_part *status;     /* app/status/status_part.h */
    const struct cleanup_kind *cleanup;   /* run/upkeep/cleanup.h */
    const struct feature_route *route;
};

/** Loops over the features of the settings while `condition` holds. */
#define FEATURE_EACH(f, settings, condition)                                   \
    for (const struct feature *const *f##_at = (settings)->features, *(f);     \
         ((f) = *f##_at) != NULL && (condition); f##_at++)

/** Runs one phase of all features, until one fails. */
enum status feature_run(enum feature_phase phase, struct application *app,
                        const struct script *script,
                        struct diag *diag) MUST_CHECK;

#endif
