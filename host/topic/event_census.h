/*
 * Event census -- counts the events of each type in a range of a topic. One
 * query serves every reader of that range.
 */
#ifndef HOST_TOPIC_EVENT_CENSUS_H
#define HOST_TOPIC_EVENT_CENSUS_H

#include "base/arena.h"
#include "db/db.h"
#include "topic/event_page.h"

struct event_census_group {
    struct text type;
    struct text aggregate_type; /* NULL data outside of the event store */
    int64_t count;
    int64_t first; /* lowest position of these events */
};

struct event_census {
    struct event_census_group *groups;
    size_t ngroups;
    bool whole; /* false: the limit was exceeded and there are no counts */
};

/** Counts (after, upto], up to `limit` events. Memory comes from `arena`. */
enum status event_census_read(struct topic *topic, struct db *db, int64_t after,
                              int64_t upto, int64_t limit, struct arena *arena,
                              struct event_census *census,
                              struct diag *diag) MUST_CHECK;

/** Sums the counts of the groups that match `filter`, which must have no
 * partitions or key. *first is the lowest matching position, or 0. */
void event_census_match(const struct event_census *census,
                        const struct event_filter *filter, int64_t *count,
                        int64_t *first);

#endif
