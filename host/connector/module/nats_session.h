/*
 * NATS session -- one connection that publishes to JetStream, or reads from a
 * durable pull consumer.
 */
#ifndef HOST_CONNECTOR_MODULE_NATS_SESSION_H
#define HOST_CONNECTOR_MODULE_NATS_SESSION_H

#include "base/buffer.h"
#include "connector/transport.h"

#include <nats/nats.h>

/** The most messages that a consumer may have unacknowledged. */
#define JETSTREAM_WINDOW 1000

struct jetstream_held {
    natsMsg *message;
    uint64_t sequence; /* in the stream */
};

struct jetstream {
    const struct endpoint *endpoint;
    natsConnection *connection;
    natsSubscription *subscription; /* confirmations, or the consumer */
    /* Publisher: */
    natsInbox *inbox;
    uint64_t sent; /* numbers the reply subjects */
    /* Reader: */
    jsCtx *context;
    jsStreamNamesList *streams;                   /* has one entry */
    struct buffer durable;                        /* the consumer's name */
    struct jetstream_held held[JETSTREAM_WINDOW]; /* sorted by sequence */
    size_t held_count;
    size_t given;       /* the first of `held` form the current batch */
    uint64_t delivered; /* the consumer's count of deliveries */
    uint64_t waiting;   /* messages that the server has not delivered yet */
    bool recovering;    /* an unacknowledged message may be missing in `held` */
};

/** Reports a library status: OK, BUSY for a timeout, or UNAVAILABLE. */
enum status jetstream_status(natsStatus code, struct diag *diag);

enum status jetstream_listen(struct jetstream *js, struct diag *diag);
enum status jetstream_publish(void *session, struct transport_batch *batch,
                              struct diag *diag);
enum status jetstream_subscribe(struct jetstream *js, struct diag *diag);
enum status jetstream_receive(void *session, struct transport_receipt *receipt,
                              struct diag *diag);
enum status jetstream_acknowledge(void *session, int64_t deadline,
                                  struct diag *diag);

static inline struct text jetstream_body(const natsMsg *message)
{
    return (struct text){natsMsg_GetData(message),
                         (size_t)natsMsg_GetDataLength(message)};
}

#endif
