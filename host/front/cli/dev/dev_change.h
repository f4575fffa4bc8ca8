/*
 * Dev change -- the state that the steps of dev_prepare share, and the
 * operations that they run.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_CHANGE_H
#define HOST_FRONT_CLI_DEV_DEV_CHANGE_H

#include "app/deploy/plan/plan.h"
#include "engine/rows/registry.h"
#include "front/cli/dev/dev_screen.h"

/* Kinds of rows in MOONTIDE_STATE. */
#define DEV_STATE      "dev"      /* under "": whether a start has succeeded */
#define DEV_STATE_OWNS "dev-owns" /* see dev_derived.c */
#define DEV_STATE_HELD "dev-held" /* see dev_effects.c */

struct dev_change {
    struct application *app;
    struct dev_screen *screen;
    struct arena arena;
    struct state_table state;
    const struct declaration *list; /* the declared consumers */
    size_t count;
    bool *rebuilt; /* for each of them */
    bool first;    /* no start has succeeded on this database */
    bool switched; /* --connect was added or removed */
};

/** Call dev_change_close even after a failure. */
enum status dev_change_open(struct dev_change *change, struct application *app,
                            struct dev_screen *screen,
                            struct diag *diag) MUST_CHECK;
void dev_change_close(struct dev_change *change);

/** Records that the scripts have started. */
enum status dev_change_confirm(struct dev_change *change,
                               struct diag *diag) MUST_CHECK;

/** The declared consumer, or NULL. `name` may be NULL. */
const struct declaration *dev_change_find(const struct dev_change *change,
                                          const char *name);

/** Whether the topic's messages are replaced by this change. */
bool dev_change_replaces(const struct dev_change *change, const char *topic);

/** Pairs of a parameter's name and its value. */
#define DEV_ARGS(...) ((const char *const[]){__VA_ARGS__, NULL})

/** Runs an operation. Adds the number of changed rows to *changed, which may be
 * NULL. */
enum status dev_change_run(struct dev_change *change, const char *op,
                           const char *const *args, int64_t *changed,
                           struct diag *diag) MUST_CHECK;

/** Removes the consumer's progress. *existed says whether it had any. */
enum status dev_change_unsubscribe(struct dev_change *change,
                                   const struct consumer_name *name,
                                   bool *existed, struct diag *diag) MUST_CHECK;

#endif
