/*
 * Side by side -- starts and ends side-by-side rebuilds, for operators and for
 * deployments. Hosts do the rest (run/host/host_shadow.h).
 */
#ifndef HOST_APP_REBUILD_SIDE_BY_SIDE_H
#define HOST_APP_REBUILD_SIDE_BY_SIDE_H

#include "app/rebuild/rebuild_run.h"
#include "app/rebuild/side_by_side_way.h"

#define SIDE_BY_SIDE_KEEP_US (INT64_C(24) * 3600 * CLOCK_SECOND)

/** Starts a side-by-side rebuild. Leaves report->side_by_side false if an
 * in-place rebuild is requested, or must replace the default. A REFUSED error
 * states what prevents the rebuild. */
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

/** Starts the chosen rebuild, unless another process has. A trial only returns
 * its refusal. */
enum status side_by_side_begin(struct application *app,
                               const struct script *script,
                               const struct declaration *declaration,
                               enum side_by_side_way way, bool trial,
                               struct diag *diag) MUST_CHECK;

/** Cancels the rebuild of a version that is no longer deployed. */
enum status side_by_side_abandon(struct application *app,
                                 const char *projection,
                                 struct diag *diag) MUST_CHECK;

/** Drops the table that is kept for a rollback, if there is one. Call both
 * outside a transaction. The second tries every declared projection, and
 * returns the first error. */
enum status side_by_side_drop_kept(struct application *app,
                                   const char *projection,
                                   struct diag *diag) MUST_CHECK;
enum status side_by_side_drop_all_kept(struct application *app,
                                       struct diag *diag) MUST_CHECK;

/** Like side_by_side_drop_kept, if the projection has been unsubscribed. */
enum status side_by_side_drop_orphan(struct application *app,
                                     const char *projection,
                                     struct diag *diag) MUST_CHECK;

#endif
