/*
 * Copy -- moves a stopped installation into an empty database.
 *
 * The target has SCHEMA_VERSION_COPYING until the last step, so no program of
 * any release uses it earlier. A repeated copy empties such a target first.
 */
#ifndef HOST_FEATURE_COPY_COPY_H
#define HOST_FEATURE_COPY_COPY_H

#include "feature/copy/copy_plan.h"

struct copy {
    struct application *from; /* open, with its scripts */
    struct application *to;   /* only loaded; its settings have `copying` */
    bool dry_run;
    bool leaves; /* it may leave tables and columns behind */
    bool rounds; /* it may round values as the target does */
    bool marks;  /* it marks the source as moved; see app/moved.h */
    struct copy_progress progress;
    /* Results. The caller frees the plan, also after a failure. */
    struct copy_plan plan;
    bool repeated; /* the target already was this copy */
    bool marked;   /* the source has the mark */
};

/** REFUSED if a host runs, the target is not empty, or the source has changed
 * or has moved elsewhere. INVALID names a row that does not fit. */
enum status copy_run(struct copy *copy, struct diag *diag) MUST_CHECK;

#endif
