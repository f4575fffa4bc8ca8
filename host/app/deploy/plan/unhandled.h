/*
 * Unhandled -- reports the events that lose their handler, and those that a
 * consumer has passed since (engine/rows/missed_range.h).
 */
#ifndef HOST_APP_DEPLOY_PLAN_UNHANDLED_H
#define HOST_APP_DEPLOY_PLAN_UNHANDLED_H

#include "app/deploy/facts/progress.h"
#include "app/deploy/plan/plan.h"

/** The positions of a range's events. There are none if first > upto. */
struct unhandled {
    int64_t first, upto;
    bool is_certain; /* an event was found at `first` */
};

/** Searches between the edges of a range. Only `moontide plan` searches all of
 * a long one, unless `whole` is set. */
enum status unhandled_find(const struct plan *plan,
                           const struct progress *progress,
                           const struct missed_range *range, bool whole,
                           struct unhandled *found,
                           struct diag *diag) MUST_CHECK;

/** In the plan's transaction: adds the declaration's findings. */
enum status unhandled_inspect(struct plan *plan, const struct declaration *d,
                              const char *title, struct diag *diag) MUST_CHECK;

/** Lists the types that lose their handler, as "'A', 'B'", or returns "". The
 * text lives in the plan. */
const char *unhandled_types(struct plan *plan, const struct declaration *d);

#endif
