/*
 * External topic -- a topic whose messages are not in the host's tables. A
 * higher layer supplies the functions that read it.
 */
#ifndef HOST_STORE_TOPIC_TOPIC_EXTERNAL_H
#define HOST_STORE_TOPIC_TOPIC_EXTERNAL_H

#include "store/topic/event_page.h"
#include "store/topic/high_water_mark.h"

struct topic_external {
    /** Reads the mark. If `waits` is set, it may wait briefly for the mark to
     * reach the end. */
    enum status (*mark)(void *self, bool waits, struct high_water_mark *mark,
                        struct diag *diag);
    /** As event_page_read. */
    enum status (*read)(void *self, const struct event_filter *filter,
                        const struct event_range *range,
                        struct event_page *page, struct diag *diag);
    /** As event_page_count, with the limit in `range`. */
    enum status (*count)(void *self, const struct event_filter *filter,
                         const struct event_range *range, int64_t *count,
                         struct diag *diag);
};

/** Copies the name, and borrows `ops` and `self`. */
struct topic *topic_external_new(const char *name,
                                 const struct topic_external *ops, void *self);
void topic_external_free(struct topic *topic);

/** Returns the `self` given to topic_external_new, or NULL if the topic is not
 * external. */
void *topic_external_self(const struct topic *topic);

#endif
