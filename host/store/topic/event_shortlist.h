/*
 * Event shortlist -- the positions of one key or of rare aggregate types, found
 * through the event store's stream index. A reader that has them skips all
 * other events. Part of event_page.c.
 */
#ifndef HOST_STORE_TOPIC_EVENT_SHORTLIST_H
#define HOST_STORE_TOPIC_EVENT_SHORTLIST_H

#include "base/buffer.h"
#include "driver/db/db.h"
#include "store/topic/topic.h"

struct event_filter; /* store/topic/event_page.h */

/** Starts as all zeros. */
struct event_shortlist {
    struct buffer subject; /* the key and aggregate types that were looked up */
    int64_t upto;          /* the lookup is valid up to this position */
    bool complete;         /* false: there were too many events to list */
    int64_t *positions;    /* ascending */
    size_t count, capacity;
};

/** Whether the stream index can find the events of this filter. */
bool event_shortlist_suits(const struct topic *topic,
                           const struct event_filter *filter);

/** Whether the list was looked up for this filter, and reaches past `after`. */
bool event_shortlist_covers(const struct event_shortlist *list,
                            const struct event_filter *filter, int64_t after);

/** Lists the filter's events up to `upto`, unless scanning (after, upto] is
 * cheaper. `tables` selects which of the topic's tables are searched. */
enum status event_shortlist_read(struct event_shortlist *list,
                                 const struct topic *topic, struct db *db,
                                 const struct event_filter *filter,
                                 const bool *tables, int64_t after,
                                 int64_t upto, struct diag *diag) MUST_CHECK;

/** Lists the event store's events of these keys up to `upto`. The filter has no
 * key. Pages that are read with this list and filter skip the other keys,
 * unless there are too many events to list. */
enum status event_shortlist_of_keys(struct event_shortlist *list,
                                    const struct topic *topic, struct db *db,
                                    const struct event_filter *filter,
                                    const struct text *keys, size_t nkeys,
                                    int64_t upto, struct diag *diag) MUST_CHECK;

/** Returns the index of the first listed position above `position`. */
size_t event_shortlist_above(const struct event_shortlist *list,
                             int64_t position);

void event_shortlist_free(struct event_shortlist *list);

#endif
