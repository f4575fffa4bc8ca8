/*
 * Event store -- the tables that hold all aggregates' events, both the shared
 * one and the types' own, and the statements filled for them. It is opened once
 * per schema. store/topic/events/append.h writes to it, and
 * store/topic/event_page.h reads its topic.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_EVENT_STORE_H
#define HOST_STORE_TOPIC_EVENTS_EVENT_STORE_H

#include "driver/db/db.h"
#include "store/schema/names.h"
#include "store/topic/topic.h"

struct event_store; /* store/topic/events/event_store.c */

enum status event_store_open(const char *dialect, const struct names *names,
                             int partitions, struct event_store **store,
                             struct diag *diag) MUST_CHECK;
/** NULL is allowed. */
void event_store_close(struct event_store *store);

/** The topic `event-store`; lives as long as the store. */
struct topic *event_store_topic(struct event_store *store);

/** The name of the table that holds this type's events. */
const char *event_store_table(const struct event_store *store,
                              struct text aggregate_type);

#endif
