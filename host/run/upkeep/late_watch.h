/*
 * Late watch -- logs the late successes of removed steps
 * (app/deploy/facts/late_success.h). MOONTIDE_STATE holds how far each step's
 * replies were searched. The log comes first, so a crash can only repeat a
 * line.
 */
#ifndef HOST_RUN_UPKEEP_LATE_WATCH_H
#define HOST_RUN_UPKEEP_LATE_WATCH_H

#include "run/upkeep/cleanup.h"

/** The function of a cleanup_kind. */
enum status late_watch_run(struct cleanup_batch *batch,
                           struct diag *diag) MUST_CHECK;

#endif
