/*
 * NATS protocol -- parses what a NATS server sends, without I/O. Results borrow
 * from the input.
 */
#ifndef HOST_DRIVER_NET_MODULE_NATS_PROTOCOL_H
#define HOST_DRIVER_NET_MODULE_NATS_PROTOCOL_H

#include "driver/net/wire.h"

#include <stdint.h>

enum nats_frame_kind {
    NATS_INCOMPLETE, /* more input is needed */
    NATS_MALFORMED,
    NATS_INFO,
    NATS_MESSAGE,
    NATS_PING,
    NATS_PONG,
    NATS_OK,
    NATS_ERROR,
};

struct nats_frame {
    enum nats_frame_kind kind;
    struct text raw;  /* the whole frame */
    struct text body; /* also the JSON of INFO and the text of ERROR */
    struct text subject, reply, headers;
};

/** Parses the frame at the start of `input`. */
struct nats_frame nats_protocol_frame(struct text input);

/** The code in the first line of a header block, or 0. A header named Status is
 * an ordinary header. */
int nats_protocol_status(struct text headers);

/** Takes the next header from the rest of a header block; false at its end. */
bool nats_protocol_header(struct text *rest, struct wire_header *header);

struct nats_delivery {
    int64_t sequence; /* sequence number in the stream */
    int64_t number;   /* the consumer's count of deliveries */
    int64_t waiting;  /* messages that have not been delivered yet */
};

/** False unless `reply` is the reply subject of a JetStream delivery. */
bool nats_protocol_delivery(struct text reply, struct nats_delivery *out);

/** Whether `filter` matches every subject that `subject` matches. */
bool nats_protocol_covers(struct text filter, struct text subject);

#endif
