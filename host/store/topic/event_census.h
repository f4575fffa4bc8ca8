/*
 * Event census -- counts the messages of a topic after given positions. The
 * readers announce their positions first, so that one pass serves them all.
 * The work is bounded: long ranges far from the end are sampled.
 */
#ifndef HOST_STORE_TOPIC_EVENT_CENSUS_H
#define HOST_STORE_TOPIC_EVENT_CENSUS_H

#include "driver/db/db.h"
#include "store/topic/event_page.h"

/** Counts are exact within this distance of the highest position that a reader
 * has announced. */
#define EVENT_CENSUS_EXACT INT64_C(1000000)

/** A position in each partition. Borrowed. */
struct event_front {
    const int64_t *positions;
    size_t count;
    int64_t rest; /* the position of all further partitions */
};

struct event_tally {
    int64_t count;
    int64_t first; /* the lowest position that was seen, or 0 */
    bool estimated;
    int64_t sampled; /* the matches that the estimate is based on */
};

struct event_census;

int64_t event_front_at(const struct event_front *front, int partition);

/** The caller frees the census with event_census_free. */
struct event_census *event_census_new(struct topic *topic, struct db *db);
void event_census_free(struct event_census *census);

/** Announces a front. All fronts must be announced before the first count. */
void event_census_expect(struct event_census *census,
                         const struct event_front *front);

/** Counts the messages after `from` and up to `to` that match `filter`, which
 * must have no partitions or key. */
enum status event_census_count(struct event_census *census,
                               const struct event_filter *filter,
                               const struct event_front *from,
                               const struct event_front *to,
                               struct event_tally *tally,
                               struct diag *diag) MUST_CHECK;

#endif
