#include "driver/net/module/amqp_session.h"

#define PREFETCH 1000

static enum status declare(struct rabbit *rabbit, bool passive,
                           struct diag *diag)
{
    const amqp_queue_declare_ok_t *queue = amqp_queue_declare(
        rabbit->connection, RABBIT_CHANNEL,
        amqp_cstring_bytes(rabbit->endpoint->destination), passive,
        1 /* durable */, 0, 0, amqp_empty_table);

    if (queue != NULL) {
        rabbit->backlog = queue->message_count;
        rabbit->consumers = queue->consumer_count;
    }
    return rabbit_last_reply(rabbit, diag);
}

enum status rabbit_count(struct rabbit *rabbit, struct diag *diag)
{
    return declare(rabbit, true, diag);
}

/* A refusal closes the channel. If the error text contains `word`, this opens a
 * new channel. */
static bool recover(struct rabbit *rabbit, enum status status,
                    const struct diag *diag, const char *word)
{
    if (status != STATUS_REFUSED || strstr(diag->message, word) == NULL)
        return false;
    amqp_send_method(rabbit->connection, RABBIT_CHANNEL,
                     AMQP_CHANNEL_CLOSE_OK_METHOD,
                     &(amqp_channel_close_ok_t){0});
    return amqp_channel_open(rabbit->connection, RABBIT_CHANNEL) != NULL;
}

enum status rabbit_open_queue(struct rabbit *rabbit, struct diag *diag)
{
    /* Declaring an existing queue fails unless all its arguments match. */
    enum status status = declare(rabbit, true, diag);

    return recover(rabbit, status, diag, "NOT_FOUND")
               ? declare(rabbit, false, diag)
               : status;
}

static enum status subscribe(struct rabbit *rabbit, bool exclusive,
                             struct diag *diag)
{
    int64_t next = rabbit->stream.cursor.next;
    amqp_table_entry_t offset = {amqp_cstring_bytes("x-stream-offset"),
                                 {AMQP_FIELD_KIND_I64, {.i64 = next - 1}}};

    if (next == 0)
        offset.value = (amqp_field_value_t){
            AMQP_FIELD_KIND_UTF8, {.bytes = amqp_cstring_bytes("first")}};
    if (amqp_basic_qos(rabbit->connection, RABBIT_CHANNEL, 0, PREFETCH, 0))
        amqp_basic_consume(rabbit->connection, RABBIT_CHANNEL,
                           amqp_cstring_bytes(rabbit->endpoint->destination),
                           amqp_empty_bytes, 0, 0, exclusive,
                           (amqp_table_t){rabbit->is_stream, &offset});
    return rabbit_last_reply(rabbit, diag);
}

/* The subscription is exclusive, so that this reader cannot overtake the
 * messages that the previous reader's connection still holds. */
enum status rabbit_consume(struct rabbit *rabbit, struct diag *diag)
{
    enum status status;

    /* AMQP does not reveal a queue's type, but only a stream takes an offset.
     */
    rabbit->is_stream = true;
    status = subscribe(rabbit, true, diag);
    if (recover(rabbit, status, diag, "'x-stream-offset'")) {
        rabbit->is_stream = false;
        status = subscribe(rabbit, true, diag);
    }
    /* A queue with x-single-active-consumer refuses exclusive consumers even if
     * it has no consumer. Such a queue guarantees a single reader itself. */
    if (rabbit->consumers == 0 &&
        recover(rabbit, status, diag, "in exclusive use")) {
        struct diag refusal = *diag;

        status = rabbit_count(rabbit, diag);
        if (status == STATUS_OK && rabbit->consumers > 0)
            return diag_set(diag, refusal.status, "%s", refusal.message);
        if (status == STATUS_OK)
            status = subscribe(rabbit, false, diag);
    }
    rabbit->consuming = status == STATUS_OK;
    rabbit->stream.heard_at = clock_monotonic();
    return status;
}

enum status rabbit_measure(void *session, struct transport_backlog *backlog,
                           struct diag *diag)
{
    struct rabbit *rabbit = session;
    enum status status;

    /* A stream's message count includes messages that were already read, so it
     * does not show the lag. */
    if (rabbit->is_stream)
        return STATUS_OK;
    rabbit->deadline = clock_monotonic() + CONNECTOR_CONNECT_US;
    amqp_maybe_release_buffers(rabbit->connection);
    status = rabbit_count(rabbit, diag);
    rabbit->deadline = 0;
    backlog->lag = rabbit->backlog;
    /* The queue's message count omits deliveries that the broker has already
     * sent. Those deliveries arrive before the reply with the count. */
    if (amqp_frames_enqueued(rabbit->connection) || !rabbit->consuming)
        backlog->unseen = PREFETCH;
    return status;
}
