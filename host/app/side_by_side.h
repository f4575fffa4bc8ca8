/*
 * Side by side -- starts and ends side-by-side rebuilds, for operators and for
 * on_change. Hosts do the rest (run/host/host_shadow.h).
 */
#ifndef HOST_APP_SIDE_BY_SIDE_H
#define HOST_APP_SIDE_BY_SIDE_H

#include "app/rebuild_run.h"
#include "app/shadow_step.h"

#define SIDE_BY_SIDE_KEEP_US (INT64_C(24) * 3600 * CLOCK_SECOND)

/** Whether the declaration must leave the live table alone, because it is the
 * next or the previous version. */
bool side_by_side_defers(const struct shadow *shadow,
                         const struct declaration *declaration);
/** The same, read in a transaction of its own. Also true while the tables are
 * being renamed. */
enum status side_by_side_read_defers(struct application *app,
                                     const struct declaration *declaration,
                                     bool *defers,
                                     struct diag *diag) MUST_CHECK;
/** Whether the declaration is that of the kept table. */
bool side_by_side_is_previous(const struct shadow *shadow,
                              const struct declaration *declaration);

/** Leaves report->side_by_side false if the order is for an in-place rebuild.
 * REFUSED says what prevents it. */
enum status side_by_side_run(struct application *app,
                             const struct declaration *declaration,
                             const struct rebuild_order *order,
                             struct rebuild_report *report,
                             struct diag *diag) MUST_CHECK;

/** Like rebuild_progress_read. FAILED if an operator must act. */
enum status side_by_side_progress(struct application *app, const char *consumer,
                                  struct rebuild_progress *progress,
                                  struct diag *diag) MUST_CHECK;

/** REFUSED for a shadow, because its table would be left behind. */
enum status side_by_side_check_unsubscribe(struct application *app,
                                           const char *consumer,
                                           struct diag *diag) MUST_CHECK;

/** Starts the rebuilds that on_change requests. */
enum status side_by_side_on_change(struct application *app,
                                   const struct script *script,
                                   struct diag *diag) MUST_CHECK;

#endif
