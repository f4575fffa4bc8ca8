/*
 * Event set -- the events that have one of some types, and one of some
 * aggregate types. All results live in the given arena.
 */
#ifndef HOST_ENGINE_ROWS_EVENT_SET_H
#define HOST_ENGINE_ROWS_EVENT_SET_H

#include "base/buffer.h"
#include "engine/rows/aggregate_set.h"
#include "store/topic/event_page.h"

/** A zeroed set is empty. */
struct event_set {
    struct aggregate_set types, aggregates;
};

/** A union of disjoint sets, none of which is empty. */
struct event_sets {
    struct event_set *list;
    size_t count;
};

bool event_set_is_empty(struct event_set set);
bool event_set_has(struct event_set set, const struct message *message);

struct event_set event_set_both(struct event_set a, struct event_set b,
                                struct arena *arena);
struct event_sets event_set_minus(struct event_set a, struct event_set b,
                                  struct arena *arena);
void event_sets_remove(struct event_sets *sets, struct event_set removed,
                       struct arena *arena);

/** A filter cannot exclude names, so it may match further events. */
struct event_filter event_set_filter(struct event_set set);

/** Returns the types for a message, as in "'Paid', 'Sent'". */
const char *event_set_describe(struct event_set set, struct arena *arena);

#endif
