/*
 * AMQP session -- one RabbitMQ connection with one channel. Names start with
 * rabbit_, because librabbitmq owns the prefix amqp_.
 */
#ifndef HOST_CONNECTOR_MODULE_AMQP_SESSION_H
#define HOST_CONNECTOR_MODULE_AMQP_SESSION_H

#include "connector/transport.h"

#include <amqp.h>
#include <pthread.h>

#define RABBIT_CHANNEL   1
#define RABBIT_SHORT_MAX 255 /* bytes of a name or a property */

struct rabbit {
    const struct endpoint *endpoint;
    amqp_connection_state_t connection;
    bool logged_in;
    uint64_t tag;     /* of the last message published or received */
    uint32_t backlog; /* messages that the queue held at the last check */
    /* librabbitmq's writes have no timeout, and a broker that is short of
     * memory stops reading. A watchdog shuts the socket down instead. */
    pthread_t watchdog;
    int watched;              /* a duplicate of the socket; -1: no watchdog */
    _Atomic int64_t deadline; /* of the running call; 0: none */
};

/** Reports a library status. BUSY after the deadline, else UNAVAILABLE. */
enum status rabbit_status(const struct rabbit *rabbit, int code,
                          struct diag *diag);
/** The same for a reply; REFUSED: the server sent an error. */
enum status rabbit_reply(const struct rabbit *rabbit, amqp_rpc_reply_t reply,
                         struct diag *diag);
/** rabbit_reply for the last synchronous method. */
enum status rabbit_last_reply(const struct rabbit *rabbit, struct diag *diag);

/** Waits for a method; its id is 0 when none came. REFUSED: the server closed
 * the channel or the connection. */
enum status rabbit_next(struct rabbit *rabbit, int wait_ms,
                        amqp_method_t *method, struct diag *diag);

enum status rabbit_publish(void *session, struct transport_batch *batch,
                           struct diag *diag);
enum status rabbit_consume(struct rabbit *rabbit, struct diag *diag);
enum status rabbit_receive(void *session, struct transport_receipt *receipt,
                           struct diag *diag);
enum status rabbit_acknowledge(void *session, int64_t deadline,
                               struct diag *diag);

static inline struct text rabbit_text(amqp_bytes_t bytes)
{
    return (struct text){bytes.bytes, bytes.len};
}

#endif
