/*
 * Second streams -- the streams to which buffered commands append without
 * loading them. Such an append fails only if the stream is closed, so nothing
 * else is read.
 */
#ifndef HOST_MODEL_AGGREGATE_SECOND_STREAMS_H
#define HOST_MODEL_AGGREGATE_SECOND_STREAMS_H

#include "base/map.h"
#include "store/topic/events/append.h"
#include "store/topic/message.h"

struct dispatch;

/** Starts as zero. Its keys live in the memory of the aggregates. */
struct second_streams {
    struct map known; /* key -> enum second_stream */
    /** Lists `id` and the ids that later commands may name, and returns their
     * number. If it is NULL, no stream counts as open. */
    size_t (*guess)(void *arg, struct text type, struct text id,
                    const struct text **ids);
    void *arg;
};

enum second_stream {
    SECOND_STREAM_UNKNOWN = MAP_ABSENT,
    SECOND_STREAM_OPEN,
    SECOND_STREAM_WRITTEN, /* open, and a command may have an event for it */
    SECOND_STREAM_CLOSED,  /* it may end with stream.Closed */
};

/** A type and an id of up to four bytes per character. */
#define SECOND_STREAMS_KEY_SIZE ((size_t)8 * MESSAGE_KEY_MAX + 1)

/** Joins a valid type and id in `key`. */
struct text second_streams_key(struct text type, struct text id,
                               char key[SECOND_STREAMS_KEY_SIZE]);

enum second_stream second_streams_get(const struct second_streams *streams,
                                      struct text type, struct text id);

/** Sets whether the stream of a valid event is open. Statuses as db_query. */
enum status second_streams_check(struct second_streams *streams,
                                 const struct dispatch *dispatch,
                                 const struct append_event *event, bool *open,
                                 struct diag *diag) MUST_CHECK;

/** Call it for each buffered event. It needs no undo. */
void second_streams_note(struct second_streams *streams, struct arena *arena,
                         const struct append_event *event);

#endif
