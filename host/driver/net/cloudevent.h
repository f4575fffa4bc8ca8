/*
 * CloudEvent -- converts between a message's attributes and CloudEvents 1.0 on
 * the wire. The payload is never rewritten.
 */
#ifndef HOST_DRIVER_NET_CLOUDEVENT_H
#define HOST_DRIVER_NET_CLOUDEVENT_H

#include "base/arena.h"
#include "base/status.h"
#include "driver/net/wire.h"

#include <stdint.h>

/** Borrowed UTF-8. An absent attribute is TEXT_NONE or 0. Encoding needs id,
 * source, type and payload. */
struct cloudevent {
    struct text id;
    struct text source; /* a URI reference, such as "/moontide/payments" */
    struct text type;
    struct text subject;
    struct text key; /* the ordering key: `partitionkey` */
    struct text revision;
    struct text traceparent;
    struct text correlation_id;
    struct text causation_id;
    struct text tenant_id;
    struct text execution_id;
    struct text metadata; /* a JSON object */
    struct text headers;  /* outgoing only; see driver/net/headers.h */
    struct text payload;
    struct text content_type; /* outgoing only; absent: application/json */
    int64_t time_us;
    int64_t hlc;
    int64_t resend; /* how often a saga has sent this command again */
};

enum cloudevent_binding {
    CLOUDEVENT_STRUCTURED, /* one JSON document */
    CLOUDEVENT_HEADERS,    /* HTTP and NATS: ce-id, percent-encoded */
    CLOUDEVENT_RAW,        /* Kafka and Redis: ce_id */
    CLOUDEVENT_AMQP,       /* RabbitMQ: ce-id, not encoded */
};

/** Whether the content type says that the payload is JSON, and not bytes. */
bool cloudevent_is_json(const struct cloudevent *event);

/** Checks the payload and content type that another program has written.
 * Returns the reason why they cannot be sent, or NULL. */
const char *cloudevent_check_content(const struct cloudevent *event);

/** The message borrows from `event` and `arena`. Header names and values end
 * with NUL. INVALID: a malformed JSON payload in structured mode. */
enum status cloudevent_encode(const struct cloudevent *event,
                              enum cloudevent_binding binding,
                              struct arena *arena, struct wire_message *out,
                              struct diag *diag) MUST_CHECK;

/**
 * Reads any binding. Without CloudEvents attributes, it takes the id from the
 * headers event-id, webhook-id, id, message-id or Nats-Msg-Id, the type from
 * event-type or type, and the key from the record key. Missing attributes are
 * not an error, and the payload is not checked in binary mode. The event
 * borrows from `message` and `arena`. INVALID: a malformed envelope, time or
 * number, or an attribute that is not UTF-8 or contains NUL.
 */
enum status cloudevent_decode(const struct wire_message *message,
                              struct arena *arena, struct cloudevent *out,
                              struct diag *diag) MUST_CHECK;

/** Percent-encodes a header value as the HTTP binding does, and adds a NUL. */
struct text cloudevent_escape(struct text value, struct arena *arena);

#endif
