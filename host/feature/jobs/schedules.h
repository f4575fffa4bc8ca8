/*
 * Schedules -- deploys and fires the declared schedules. One transaction locks
 * a schedule's row, emits the due events and advances the row, so each due time
 * has one event over all hosts and crashes.
 */
#ifndef HOST_FEATURE_JOBS_SCHEDULES_H
#define HOST_FEATURE_JOBS_SCHEDULES_H

#include "app/application.h"
#include "feature/jobs/schedule_store.h"

/** How long a host waits before it repeats a step that has failed. */
#define SCHEDULES_RETRY_US (5 * CLOCK_SECOND)

/** NULL if the scripts, which may be NULL, do not declare the schedule. */
const struct schedule_declaration *schedules_find(const struct script *script,
                                                  const char *name);

/** Returns the row that the schedule continues, or NULL for a new schedule. */
const struct schedule_row *
schedules_row(const struct script *script,
              const struct schedule_declaration *schedule,
              const struct schedule_rows *rows);

/** Whether a deployment of this application has written the row. */
bool schedules_is_own(const struct application *app,
                      const struct schedule_row *row);

/** Stores the schedules of `script` and deletes the removed ones, in the
 * caller's transaction. */
enum status schedules_deploy(struct application *app,
                             const struct script *script,
                             struct diag *diag) MUST_CHECK;

/** Stores one schedule of app->script, in the caller's transaction. */
enum status schedules_register(struct application *app,
                               const struct schedule_declaration *schedule,
                               struct diag *diag) MUST_CHECK;

/** Moves the due time if this host's time zone rules differ from those that
 * computed it. */
enum status schedules_align(struct application *app,
                            const struct schedule_declaration *schedule,
                            const struct schedule_row *row,
                            struct diag *diag) MUST_CHECK;

/** Whether schedules_step has work for the row at the time `now`. */
bool schedules_is_due(const struct application *app,
                      const struct schedule_declaration *schedule,
                      const struct schedule_row *row, int64_t now);

/** Fires the schedule if it is due, unless another host is doing so. Sets
 * *worked if it has advanced the schedule. A lasting error is also stored in
 * the row, and leaves the due time unfired. */
enum status schedules_step(struct application *app,
                           const struct schedule_declaration *schedule,
                           bool *worked, struct diag *diag) MUST_CHECK;

#endif
