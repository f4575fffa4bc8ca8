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
    int64_t from;   /* may be set by the caller of event_stream_read_tails */
    bool whole;     /* the stream was read to its end */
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

/** Reads each of the distinct streams from its `from` on, in one round trip per
 * 64 streams. A stream is not `whole` if it has `limit` such events, or if the
 * arena has grown to `bytes`. */
enum status event_stream_read_tails(struct event_store *store, struct db *db,
                                    struct text aggregate_type,
                                    struct event_stream *streams, size_t count,
                                    size_t limit, size_t bytes,
                                    struct arena *arena,
                                    struct diag *diag) MUST_CHECK;

/** Continues a stream of which event_stream_read_tails has read `limit` events.
 * It becomes `whole` unless the arena grows to `bytes`. */
enum status event_stream_read_rest(struct event_store *store, struct db *db,
                                   struct text aggregate_type,
                                   struct event_stream *stream, size_t limit,
                                   size_t bytes, struct arena *arena,
                                   struct diag *diag) MUST_CHECK;

/** Sets ends[i] to the last sequence number of stream ids[i], or to -1. */
enum status event_stream_ends(struct event_store *store, struct db *db,
                              struct text aggregate_type,
                              const struct text *ids, size_t count,
                              int64_t *ends, struct diag *diag) MUST_CHECK;

/** Sets closed[i] if stream ids[i] ends with stream.Closed. */
enum status event_stream_closings(struct event_store *store, struct db *db,
                                  struct text aggregate_type,
                                  const struct text *ids, size_t count,
                                  bool *closed, struct diag *diag) MUST_CHECK;

#endif
