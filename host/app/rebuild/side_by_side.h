/*
 * Side by side -- starts and ends side-by-side rebuilds, for operators and for
 * on_change. Hosts do the rest (run/host/host_shadow.h).
 */
#ifndef HOST_APP_REBUILD_SIDE_BY_SIDE_H
#define HOST_APP_REBUILD_SIDE_BY_SIDE_H

#include "app/rebuild/rebuild_run.h"
#include "app/rebuild/shadow_step.h"

#define SIDE_BY_SIDE_KEEP_US (INT64_C(24) * 3600 * CLOCK_SECOND)

/** Whether the declaration must not use the live table, because it is the next
 * or the previous version of the projection. */
bool side_by_side_defers(const struct shadow *shadow,
                         const struct declaration *declaration);
/** Like side_by_side_defers, but reads the shadow in a separate transaction.
 * *defers is also true while the tables are being renamed. */
enum status side_by_side_read_defers(struct application *app,
                                     const struct declaration *declaration,
                                     bool *defers,
                                     struct diag *diag) MUST_CHECK;
/** Whether the declaration is the previous version, whose table is kept for a
 * rollback. */
bool side_by_side_is_previous(const struct shadow *shadow,
                              const struct declaration *declaration);

/** Starts a side-by-side rebuild. Leaves report->side_by_side false if an
 * in-place rebuild is requested. A REFUSED error states what prevents the
 * rebuild. */
enum status side_by_side_run(struct application *app,
                             const struct declaration *declaration,
                             const struct rebuild_order *order,
                             struct rebuild_report *report,
                             struct diag *diag) MUST_CHECK;

/** Like rebuild_progress_read. FAILED if an operator must act. */
enum status side_by_side_progress(struct application *app, const char *consumer,
                                  struct rebuild_progress *progress,
                                  struct diag *diag) MUST_CHECK;

/** REFUSED if the consumer is the shadow of a side-by-side rebuild, because
 * unsubscribing would leave its table behind. */
enum status side_by_side_check_unsubscribe(struct application *app,
                                           const char *consumer,
                                           struct diag *diag) MUST_CHECK;

/** Returns the refusal that side_by_side_on_change would return for this
 * declaration, and leaves everything unchanged. */
enum status side_by_side_try(struct application *app,
                             const struct script *script,
                             const struct declaration *declaration,
                             struct diag *diag) MUST_CHECK;

/** Starts the rebuilds that on_change requests. */
enum status side_by_side_on_change(struct application *app,
                                   const struct script *script,
                                   struct diag *diag) MUST_CHECK;

#endif
