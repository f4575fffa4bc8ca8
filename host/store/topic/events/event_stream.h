/*
 * Event stream -- reads one aggregate's events in sequence order, as the
 * caller's transaction sees them. That includes its own events and those above
 * the high-water mark.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_EVENT_STREAM_H
#define HOST_STORE_TOPIC_EVENTS_EVENT_STREAM_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "store/topic/events/event_store.h"
#include "store/topic/message.h"

/** Reads from sequence number `from` on, at most `limit`. The messages and
 * their texts live in `arena`. */
enum status event_stream_read(struct event_store *store, struct db *db,
                              struct text aggregate_type,
                              struct text aggregate_id, int64_t from,
                              size_t limit, struct arena *arena,
                              struct message **messages, size_t *count,
                              struct diag *diag) MUST_CHECK;

struct event_stream {
    struct text id; /* set by the caller; the rest starts as zero */
    bool whole;     /* the whole stream was read */
    struct message *messages;
    size_t count;
};

/** Reads each of the distinct streams that has at most `max_events` events, up
 * to a few thousand events in total. Uses two queries. */
enum status event_stream_read_short(struct event_store *store, struct db *db,
                                    struct text aggregate_type,
                                    struct event_stream *streams, size_t count,
                                    int64_t max_events, struct arena *arena,
                                    struct diag *diag) MUST_CHECK;

#endif
