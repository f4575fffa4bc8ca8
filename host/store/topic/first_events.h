/*
 * First events -- finds the first event of each message's stream, for
 * moontide.by_first. A stream's first event does not change, so found events
 * are cached. A missing event is looked up again each time.
 */
#ifndef HOST_STORE_TOPIC_FIRST_EVENTS_H
#define HOST_STORE_TOPIC_FIRST_EVENTS_H

#include "base/arena.h"
#include "base/map.h"
#include "driver/db/db.h"
#include "store/topic/message.h"
#include "store/topic/topic.h"

struct first_events_type;

/** The cache. Start with all zeros, and call first_events_free. */
struct first_events {
    struct arena arena;
    struct map type_indexes; /* aggregate type -> index in `types` */
    struct first_events_type *types;
    struct first_event **events;
    size_t count, capacity;
    bool incomplete;    /* some stream has an entry without an event */
    size_t lookup_size; /* streams per query; 0: no event was read yet */
};

/**
 * Sets `first` in the first *linked messages of the event store, or leaves it
 * NULL if the stream has no event with sequence number 0. *linked is less than
 * `count` only if the cache is full, and is then at least 1. The events are
 * valid until the next call.
 */
enum status first_events_link(struct first_events *cache, struct topic *topic,
                              struct db *db, struct message *messages,
                              size_t count, size_t *linked,
                              struct diag *diag) MUST_CHECK;

/** Empties the cache, which stays usable. */
void first_events_free(struct first_events *cache);

#endif
