/*
 * AMQP session -- one RabbitMQ connection with one channel. Names start with
 * rabbit_, because librabbitmq owns the prefix amqp_.
 */
#ifndef HOST_DRIVER_NET_MODULE_AMQP_SESSION_H
#define HOST_DRIVER_NET_MODULE_AMQP_SESSION_H

#include "driver/net/module/tls_trust.h"
#include "driver/net/transport.h"

#include <pthread.h>

#if __has_include(<rabbitmq-c/amqp.h>)
#include <rabbitmq-c/amqp.h>
#include <rabbitmq-c/ssl_socket.h>
#include <rabbitmq-c/tcp_socket.h>
#else /* before 0.12 */
#include <amqp.h>
#include <amqp_ssl_socket.h>
#include <amqp_tcp_socket.h>
#endif

#define RABBIT_CHANNEL   1
#define RABBIT_SHORT_MAX 255 /* maximum bytes of a name or a property */

/* A stream keeps no offset for its readers. The cursor's `next` is the offset
 * to read, and its `proof` is a hash of the message before that offset. */
struct rabbit_stream {
    struct connector_cursor cursor;
    enum {
        RABBIT_UNCHECKED, /* the message before `next` has not arrived yet */
        /* If the next message skips offsets, they were never used. */
        RABBIT_CHECKED,
        RABBIT_READING,
        RABBIT_STALE, /* subscribe again once the cursor is stored */
    } phase;
    /* monotonic time of the last delivery, or of the subscription */
    int64_t heard_at;
};

struct rabbit {
    const struct endpoint *endpoint;
    amqp_connection_state_t connection;
    struct tls_trust trust;
    bool usable; /* logged in, and the library has reported no error */
    bool consuming, is_stream;
    struct rabbit_stream stream;
    uint64_t tag; /* delivery tag of the last message published or received */
    uint32_t backlog;   /* messages that the queue held at the last check */
    uint32_t consumers; /* the queue's consumer count at the last check */
    /* librabbitmq's writes have no timeout, and a broker that is short of
     * memory stops reading. A watchdog shuts the socket down instead. */
    pthread_t watchdog;
    int watched; /* a duplicate of the socket; -1: no watchdog */
    /* monotonic deadline of the running call; 0: none */
    _Atomic int64_t deadline;
};

/** Reports a library status. BUSY after the deadline, else UNAVAILABLE. */
enum status rabbit_status(struct rabbit *rabbit, int code, struct diag *diag);
/** Like rabbit_status, for an RPC reply. REFUSED: the server sent an error. */
enum status rabbit_reply(struct rabbit *rabbit, amqp_rpc_reply_t reply,
                         struct diag *diag);
/** rabbit_reply for the last synchronous method. */
enum status rabbit_last_reply(struct rabbit *rabbit, struct diag *diag);

/** Waits for an AMQP method; the method's id is 0 if none arrived. REFUSED: the
 * server closed the channel or the connection. */
enum status rabbit_next(struct rabbit *rabbit, int wait_ms,
                        amqp_method_t *method, struct diag *diag);

/** Waits for the next part of a message, which must have this frame type. */
enum status rabbit_frame(struct rabbit *rabbit, uint8_t type,
                         amqp_frame_t *frame, struct diag *diag);

enum status rabbit_publish(void *session, struct transport_batch *batch,
                           struct diag *diag);

/** Creates the queue if it is missing. */
enum status rabbit_open_queue(struct rabbit *rabbit, struct diag *diag);
/** Updates `backlog` and `consumers`. */
enum status rabbit_count(struct rabbit *rabbit, struct diag *diag);
/** Subscribes to the queue. A stream starts at the message before its cursor.
 */
enum status rabbit_consume(struct rabbit *rabbit, struct diag *diag);
enum status rabbit_measure(void *session, struct transport_backlog *backlog,
                           struct diag *diag);

enum status rabbit_receive(void *session, struct transport_receipt *receipt,
                           struct diag *diag);
enum status rabbit_acknowledge(void *session, int64_t deadline,
                               struct diag *diag);

static inline struct text rabbit_text(amqp_bytes_t bytes)
{
    return (struct text){bytes.bytes, bytes.len};
}

#endif
