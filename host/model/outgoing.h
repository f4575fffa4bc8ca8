/*
 * Outgoing -- a message that a handler or saga step publishes, and the
 * interface for staging it. The outbox is in a higher layer, so it is passed
 * down as a function.
 */
#ifndef HOST_MODEL_OUTGOING_H
#define HOST_MODEL_OUTGOING_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/json.h"
#include "base/status.h"
#include "base/telemetry/traceparent.h"
#include "base/uuid.h"
#include "store/topic/events/append_job.h"
#include "store/topic/message.h"

/** Maximum characters in a route, type or ordering key. */
#define OUTGOING_TEXT_MAX 255

/** All data is borrowed until the queue is sent. */
struct outgoing {
    struct text route; /* the publisher's name */
    struct text type;
    struct text payload; /* JSON, kept byte for byte */
    struct uuid event_id;
    bool own_id; /* the caller chose the id, which may already be staged */
    /** The id derives from the cause. If it is already staged, that cause was
     * delivered again on purpose, and the message gets a new id. */
    bool derived;
    /** Resend the message with this id. A published message is sent again, and
     * a waiting message is unchanged. A deleted message is staged again from
     * the other fields, or refused if there is no payload. */
    bool again;
    int resend; /* with `again`: the number of earlier sends */
    /** The message compensates the saga command `command_id`. That command is
     * cancelled if it is parked. */
    bool compensates;
    struct uuid command_id;
    int64_t cause_hlc; /* hybrid clock stamp of the causing message; 0: none */
    /* Optional fields; NULL if absent. */
    struct text ordering_key; /* messages of one key go out in order */
    const struct uuid *tenant_id;
    const struct uuid *execution_id;
    const struct uuid *correlation_id; /* id of the chain's first message */
    const struct uuid *causation_id;   /* id of the causing message */
    struct text metadata;              /* a JSON object */
    struct text traceparent;
    int64_t occurred_at;
    struct append_job delay; /* only `after_us` and `at` are used */
};

/** Validates a message. LIMIT if a field is empty or too long. */
enum status outgoing_check(const struct outgoing *m,
                           struct diag *diag) MUST_CHECK;

/**
 * Queues the messages in order, in the open transaction, with a constant number
 * of statements. Messages with the same route, id and content count as one.
 *
 * LIMIT: a field is empty or too long. REFUSED: an id exists with different
 * content, or a message to resend is missing. *bad is the index of the failed
 * message.
 */
struct outgoing_stage {
    enum status (*stage)(void *self, const struct outgoing *messages,
                         size_t count, int64_t now_us, struct arena *arena,
                         size_t *bad, struct diag *diag);
    void *self;
};

/** Appends the correlation id from the message's metadata. A message without a
 * correlation id starts a chain, so its own id is appended. */
void outgoing_correlation(const struct message *cause, struct buffer *out);

/** Returns the members of `metadata`; none if it is absent or not a JSON
 * object. */
struct json_members outgoing_members(struct text metadata);

/** Returns a string member of the metadata object `json`, in `arena`. The
 * result is empty if the member has another type, and TEXT_NONE if it is null
 * or absent. */
struct text outgoing_member(struct arena *arena, struct text json,
                            const char *name);

/** The metadata that a message passes on to the messages that it causes. */
struct outgoing_context {
    struct text correlation_id, causation_id,
        traceparent; /* each may be TEXT_NONE */
    int64_t hlc;
};

/** Returns the context that `cause` passes on. The texts are allocated in
 * `arena`. */
struct outgoing_context outgoing_context(const struct message *cause,
                                         struct arena *arena);

/** The valid trace context that a message passes on, or TEXT_NONE. It may be
 * in `out`. */
struct text outgoing_traceparent(const struct message *cause,
                                 char out[TRACEPARENT_SIZE]);

/** The saga that publishes a message. */
struct outgoing_saga {
    const char *type;
    struct text id;
};

/**
 * Fills correlation_id, causation_id and metadata from the causing message and
 * the saga, which may be NULL. A correlation id that is not a UUID goes into
 * the metadata instead. Memory comes from `arena`.
 */
void outgoing_trace(struct outgoing *outgoing, const struct message *cause,
                    const struct outgoing_saga *saga, struct arena *arena);

/**
 * Returns the JSON metadata that lets a later effect continue the correlation
 * chain of `cause`.
 */
struct text outgoing_chain(const struct message *cause,
                           const struct outgoing_saga *saga,
                           struct arena *arena);

#endif
