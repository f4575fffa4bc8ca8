/*
 * Event store -- the tables that hold all aggregates' events, both the shared
 * one and the types' own, and the statements filled for them. It is opened once
 * per schema. topic/append.h writes to it, and topic/event_page.h reads its
 * topic.
 */
#ifndef HOST_TOPIC_EVENT_STORE_H
#define HOST_TOPIC_EVENT_STORE_H

#include "db/catalog.h"
#include "schema/names.h"
#include "topic/topic.h"

struct event_store; /* topic/event_store.c */

enum status event_store_open(const char *dialect, const struct names *names,
                             const struct catalog *catalog, int partitions,
                             struct event_store **store,
                             struct diag *diag) MUST_CHECK;
/** NULL is allowed. */
void event_store_close(struct event_store *store);

/** The topic `event-store`; lives as long as the store. */
struct topic *event_store_topic(struct event_store *store);

#endif
