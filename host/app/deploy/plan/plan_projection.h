/*
 * Plan projection -- decides whether a projection continues, halts or is
 * rebuilt. A deployment, `plan` and `status` all use this verdict.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_PROJECTION_H
#define HOST_APP_DEPLOY_PLAN_PLAN_PROJECTION_H

#include "app/deploy/plan/plan.h"

/** The caller sets the members before `stored`, and zeroes the rest. */
struct plan_projection {
    struct plan *plan;
    const struct declaration *d;
    const char *title; /* begins each message */
    const struct predecessor *former;
    struct declaration stored; /* see projection_rename_stored */
    bool defers;               /* see side_by_side_defers */
    bool starts_rebuild;
    bool keeps_code; /* its stored code is the declared one */
    bool undecided;  /* the scan has reached its limit */
    /* The index of its CHANGE_DECLARATION, and that message without --accept.
     */
    size_t halt;
    const char *rebuild_only;
};

/** An inspection that must precede the others. It prepares one scan for all
 * projections with other event types. */
enum status plan_projection_begin(struct plan *plan,
                                  struct diag *diag) MUST_CHECK;

/** Adds the findings about the declaration, in the caller's reading
 * transaction, which it may renew. For
 * `status`, CHANGE_NOT_CHECKED replaces a long scan. */
enum status plan_projection_judge(struct plan_projection *s,
                                  struct diag *diag) MUST_CHECK;

/** Then adds those about its tables and its rebuild, outside a transaction.
 * Call it last: a refusal withdraws the advice to use --accept. */
enum status plan_projection_tables(const struct plan_projection *s,
                                   struct diag *diag) MUST_CHECK;

/** Judges every projection, outside a transaction. */
enum status plan_projection_judge_all(struct plan *plan,
                                      struct diag *diag) MUST_CHECK;

#endif
