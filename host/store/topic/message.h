/*
 * Message -- one immutable record of a topic, as read from it.
 */
#ifndef HOST_STORE_TOPIC_MESSAGE_H
#define HOST_STORE_TOPIC_MESSAGE_H

#include "base/arena.h"
#include "base/text.h"
#include "base/uuid.h"

#include <stdint.h>

#define TOPIC_EVENT_STORE   "event-store"
#define TOPIC_EVENT_CAPTURE "event-capture"
/** Prefix that turns a projection's name into its read model topic's. */
#define TOPIC_READ_MODEL "read-model:"
/** Prefix that turns a source's name into its topic's. */
#define TOPIC_TABLE "table:"

/** Message types in a read model topic: the state after an apply, and a
 * tombstone with the last state. */
#define READ_MODEL_CHANGED "read-model.Changed"
#define READ_MODEL_DELETED "read-model.Deleted"
/** The type under which a reader receives a state that was superseded. */
#define READ_MODEL_RETRACTED "read-model.Retracted"
/** The metadata of a state that only a rebuild has changed. */
#define READ_MODEL_REBUILT "{\"rebuilt\":true}"

/** The event that follows an erasure. A handler for "*" does not receive it. */
#define MESSAGE_FORGOTTEN "subject.Forgotten"
/** The last event of a closed stream. A handler for "*" does not receive it. */
#define MESSAGE_CLOSED "stream.Closed"

/** Limits of the columns, in characters. */
#define MESSAGE_KEY_MAX  255
#define MESSAGE_TYPE_MAX 255

#define MESSAGE_NO_SEQUENCE INT64_C(-1)

/** The first event of a stream, as stored. */
struct first_event {
    struct text type, payload;
    int revision;
    struct uuid id;
};

/** Slices live in the arena of the page (or the undelivered copy). */
struct message {
    int64_t position;
    struct uuid id;
    /* The message's key. In the event store it is the aggregate id; in other
     * topics .data may be NULL. */
    struct text key;
    int partition; /* derived from the key, or else from the id */
    struct text type;
    int revision;
    struct text payload;  /* JSON, byte for byte */
    struct text metadata; /* JSON; .data is NULL if there is none */
    int64_t occurred_at;  /* microseconds since 1970, UTC */
    int occurred_nanos;   /* typed events only */
    /* Set only in the event store. In other topics, .data is NULL and
     * `sequence` is MESSAGE_NO_SEQUENCE. */
    struct text aggregate_type;
    struct text aggregate_id;
    int64_t sequence; /* from 0 within its stream */
    /* Number of chained projections that led to this message; 0 for an
     * event. */
    int cascade_depth;
    /* The id of its undelivered row, if that keeps a delivery id; otherwise
     * NULL. */
    const struct uuid *kept_id;
    const char *span; /* traceparent of the span that handles it, or NULL */
    /* Why this row of a source cannot be applied; .data is NULL if the row is
     * valid. The key and type of a flawed row may be unknown. */
    struct text flaw;
    /* The first event of the stream, and the preceding message of the read
     * model. Each is NULL unless it exists and the page's filter asks for it.
     */
    const struct first_event *first;
    const struct message *previous;
};

/** Moves the message's texts into `arena`, and clears its links to other
 * messages. */
void message_keep(struct arena *arena, struct message *message);

/** The type of a flawed message whose type is unknown. */
#define MESSAGE_UNKNOWN_TYPE TEXT_LITERAL("a row")

/** Whether the message is flawed and may belong to any key. */
static inline bool message_is_unplaced(const struct message *message)
{
    return message->flaw.data != NULL && message->key.data == NULL;
}

/** Returns the source's name as a pointer into `topic`, or NULL for another
 * kind of topic. */
static inline const char *topic_table_source(const char *topic)
{
    const size_t len = sizeof(TOPIC_TABLE) - 1;

    return strncmp(topic, TOPIC_TABLE, len) == 0 ? topic + len : NULL;
}

/** Whether it is a read model's message with READ_MODEL_REBUILT. */
bool message_is_rebuilt(const struct message *message);

#endif
