/*
 * Progress -- a consumer's checkpoints in one source, and searches for events
 * around them. Every function runs in the caller's transaction.
 */
#ifndef HOST_APP_DEPLOY_FACTS_PROGRESS_H
#define HOST_APP_DEPLOY_FACTS_PROGRESS_H

#include "app/application.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/event_set.h"
#include "store/topic/event_page.h"
#include "store/topic/high_water_mark.h"

#define PROGRESS_ALL (-1) /* in place of a partition */

/** The caller sets the first four members, and zeroes the rest. */
struct progress {
    struct application *app;
    const struct declaration *d; /* gives the source and the aggregates */
    bool own_key;                /* an event may belong to any partition */
    const struct aggregate_set *aggregates; /* NULL for those of `d` */
    bool subscribed;
    struct checkpoints checkpoints;
    struct high_water_mark mark; /* only of a subscribed, searchable source */
};

/** Other topics than those of events may be unavailable, or not open yet. */
bool progress_can_search(const char *source);

/** The checkpoints live in `arena`. They are 0 without a subscription. */
enum status progress_read(struct progress *progress, const char *consumer_id,
                          struct arena *arena, struct diag *diag) MUST_CHECK;

/** The filter cannot exclude aggregates, so it may match further events. */
struct event_filter progress_filter(const struct progress *progress,
                                    const struct text *types, size_t count);

/** Sets *position to that of the first event of the types in (after, upto] that
 * may belong to the partition, or to upto + 1. In a source that cannot be
 * searched, every position counts. */
enum status progress_find(const struct progress *progress,
                          const struct text *types, size_t count,
                          int64_t partition, int64_t after, int64_t upto,
                          int64_t *position, struct diag *diag) MUST_CHECK;

/** The same for a set of events, in place of the aggregates of `progress`. */
enum status progress_find_in(const struct progress *progress,
                             struct event_set events, int64_t partition,
                             int64_t after, int64_t upto, int64_t *position,
                             struct diag *diag) MUST_CHECK;

#endif
