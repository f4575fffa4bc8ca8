/*
 * NATS session -- one connection that publishes to JetStream, or reads from a
 * durable pull consumer.
 */
#ifndef HOST_DRIVER_NET_MODULE_NATS_SESSION_H
#define HOST_DRIVER_NET_MODULE_NATS_SESSION_H

#include "driver/net/module/nats_link.h"

/** The most messages that a consumer may have unacknowledged. */
#define JETSTREAM_WINDOW 1000

struct jetstream_held {
    struct buffer frame;
    int64_t sequence; /* sequence number in the stream */
};

struct jetstream_stream {
    int64_t first, last; /* sequence numbers */
    int64_t identity;    /* a hash of the name and the time of creation */
    /* The stream holds only the inbox's subject, without compaction. */
    bool exclusive;
    bool by_limits; /* acknowledgements of other consumers delete nothing */
};

struct jetstream_consumer {
    int64_t deliveries, waiting, unacknowledged;
    int64_t floor;    /* every message up to this sequence is acknowledged */
    bool has_history; /* the consumer has acknowledged a message */
};

struct jetstream {
    struct nats_link link;
    /* Reader: */
    struct buffer stream, durable; /* stream and consumer names */
    struct jetstream_held held[JETSTREAM_WINDOW]; /* sorted by sequence */
    size_t held_count;
    /* This many leading entries of `held` form the current batch. */
    size_t given;
    struct jetstream_consumer consumer;
    bool recovering; /* an unacknowledged message may be missing in `held` */
    bool resumed;    /* `cursor` is current */
    struct connector_cursor cursor;
    struct jetstream_stream about;
    bool behind; /* messages were waiting after the last batch */
    /* monotonic time when an idle reader last moved its cursor */
    int64_t cursor_at;
};

enum status jetstream_publish(void *session, struct transport_batch *batch,
                              struct diag *diag);

/* nats_consumer.c: the JetStream API. */

/** Finds the stream, and creates the consumer if it is missing. */
enum status jetstream_subscribe(struct jetstream *js, int64_t deadline,
                                struct diag *diag);
enum status jetstream_read_stream(struct jetstream *js,
                                  struct jetstream_stream *out,
                                  struct diag *diag);
enum status jetstream_read_consumer(struct jetstream *js,
                                    struct jetstream_consumer *out,
                                    struct diag *diag);

/* nats_receive.c */

/** Sends what is queued and waits for the reply with this token. Deliveries
 * that arrive meanwhile are held. */
enum status jetstream_await(struct jetstream *js, int64_t token,
                            int64_t deadline, struct nats_frame *reply,
                            struct diag *diag);
enum status jetstream_receive(void *session, struct transport_receipt *receipt,
                              struct diag *diag);
enum status jetstream_acknowledge(void *session, int64_t deadline,
                                  struct diag *diag);
/** Frees the held messages, and asks the server to deliver them again. */
void jetstream_release(struct jetstream *js);

#endif
