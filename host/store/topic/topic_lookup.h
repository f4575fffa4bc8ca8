/*
 * Topic lookup -- reads one message of a topic by its id.
 */
#ifndef HOST_STORE_TOPIC_TOPIC_LOOKUP_H
#define HOST_STORE_TOPIC_TOPIC_LOOKUP_H

#include "store/topic/event_page.h"

/** Reads the message into the empty `page`, if it exists and passes the filter.
 * A table source has no index of ids, so it finds nothing. */
enum status topic_lookup(struct topic *topic, struct db *db,
                         const struct event_filter *filter,
                         const struct uuid *id, struct event_page *page,
                         struct diag *diag) MUST_CHECK;

#endif
