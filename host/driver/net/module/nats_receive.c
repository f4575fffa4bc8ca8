/*
 * JetStream redelivers an unacknowledged message only after a delay, and sends
 * newer messages meanwhile. To keep the order, a reader holds messages back
 * until it has every unacknowledged message. The reader checks for missing
 * messages after connecting, and when the delivery count shows that a message
 * went to another reader.
 *
 * The cursor's `next` is the first sequence number that has not been accounted
 * for, and its `proof` identifies the stream.
 */
#include "driver/net/module/nats_session.h"

#include <inttypes.h>

#define FETCH_US       (CLOCK_SECOND / 4)
#define IDLE_CURSOR_US (5 * CLOCK_SECOND)

static void hold(struct jetstream *js, const struct nats_frame *frame,
                 const struct nats_delivery *delivery)
{
    size_t at = js->held_count;

    js->recovering |= delivery->number != js->consumer.deliveries + 1;
    js->consumer.deliveries = delivery->number;
    js->consumer.waiting = delivery->waiting;
    while (at > 0 && js->held[at - 1].sequence > delivery->sequence)
        at--;
    if (at > 0 && js->held[at - 1].sequence == delivery->sequence)
        return;
    if (js->held_count == JETSTREAM_WINDOW) {
        js->recovering = true;
        return;
    }
    memmove(js->held + at + 1, js->held + at,
            (js->held_count++ - at) * sizeof(*js->held));
    js->held[at] = (struct jetstream_held){BUFFER_EMPTY, delivery->sequence};
    buffer_append_text(&js->held[at].frame, frame->raw);
}

static struct nats_frame held_frame(const struct jetstream *js, size_t index)
{
    return nats_protocol_frame(buffer_text(&js->held[index].frame));
}

static void drop_held(struct jetstream *js, size_t count)
{
    for (size_t i = 0; i < count; i++)
        buffer_free(&js->held[i].frame);
    js->held_count -= count;
    memmove(js->held, js->held + count, js->held_count * sizeof(*js->held));
}

/* Reads one message. *token is -1 for a delivery, which is held. */
static enum status read_one(struct jetstream *js, int64_t deadline,
                            struct nats_frame *frame, int64_t *token,
                            struct diag *diag)
{
    enum status status = nats_link_read(&js->link, deadline, frame, diag);
    struct nats_delivery delivery;

    *token = 0;
    if (status != STATUS_OK)
        return status;
    *token = nats_link_token(&js->link, frame);
    if (nats_protocol_delivery(frame->reply, &delivery)) {
        hold(js, frame, &delivery);
        *token = -1;
    }
    return STATUS_OK;
}

enum status jetstream_await(struct jetstream *js, int64_t token,
                            int64_t deadline, struct nats_frame *reply,
                            struct diag *diag)
{
    enum status status = nats_link_flush(&js->link, deadline, diag);

    for (int64_t seen = 0; status == STATUS_OK && seen != token;)
        status = read_one(js, deadline, reply, &seen, diag);
    return status;
}

/* Requests `count` messages. If the server cannot fill the request, it sends a
 * status message. Losing that message is harmless, because `synchronize`
 * detects the problem. */
static enum status fetch(struct jetstream *js, size_t count, struct diag *diag)
{
    struct buffer subject = BUFFER_EMPTY, body = BUFFER_EMPTY;
    int64_t token, seen = 0;
    enum status status;

    buffer_printf(&subject, "$JS.API.CONSUMER.MSG.NEXT.%s.%s", js->stream.data,
                  js->durable.data);
    buffer_printf(&body, "{\"batch\":%zu,\"expires\":%" PRId64 "}", count,
                  (int64_t)FETCH_US * 1000);
    token = nats_link_queue(&js->link, buffer_text(&subject), TEXT_NONE,
                            buffer_text(&body), true);
    buffer_free(&subject);
    buffer_free(&body);
    status = nats_link_flush(&js->link,
                             clock_monotonic() + CONNECTOR_CONNECT_US, diag);
    while (status == STATUS_OK && count > 0 && seen != token) {
        struct nats_frame frame;

        status = read_one(js, clock_monotonic() + 4 * FETCH_US, &frame, &seen,
                          diag);
        if (status == STATUS_BUSY)
            return STATUS_OK;
        count -= seen < 0;
    }
    return status;
}

/* The server holds a fetch open until it is full, so request only as many
 * messages as exist. */
static enum status fetch_batch(struct jetstream *js, size_t max,
                               struct diag *diag)
{
    enum status status = fetch(js, 1, diag);
    size_t more;

    if (status != STATUS_OK || js->held_count == 0)
        return status;
    more = TRANSPORT_RECEIPT_BYTES / js->held[0].frame.len;
    if (max > JETSTREAM_WINDOW)
        max = JETSTREAM_WINDOW;
    if (more >= max)
        more = max - 1;
    if (more > (size_t)js->consumer.waiting)
        more = (size_t)js->consumer.waiting;
    return more > 0 ? fetch(js, more, diag) : STATUS_OK;
}

static enum status synchronize(struct jetstream *js, struct diag *diag)
{
    int64_t deliveries = js->consumer.deliveries;
    enum status status = jetstream_read_consumer(js, &js->consumer, diag);
    size_t done = 0;

    if (status != STATUS_OK)
        return status;
    /* Another reader may have moved the stored cursor. */
    if (js->recovering || deliveries != js->consumer.deliveries)
        js->resumed = false;
    /* Messages that another reader has acknowledged must not be counted. */
    while (done < js->held_count &&
           js->held[done].sequence <= js->consumer.floor)
        done++;
    drop_held(js, done);
    js->recovering = (size_t)js->consumer.unacknowledged > js->held_count;
    return STATUS_OK;
}

/* Advances the cursor to `sequence`. If `lost`, the skipped messages are
 * reported as a gap. */
static void skip_to(struct jetstream *js, int64_t sequence, bool lost,
                    struct transport_receipt *receipt)
{
    if (sequence <= js->cursor.next)
        return;
    if (lost)
        transport_add_gap(receipt, &js->cursor, sequence - js->cursor.next,
                          js->about.exclusive,
                          "stream %s, sequence numbers %" PRId64 " to %" PRId64,
                          js->stream.data, js->cursor.next, sequence - 1);
    js->cursor.next = sequence;
    transport_cursor(receipt, &js->cursor);
}

/* Skips deleted messages. If the stream has other subjects, all deleted
 * messages may have belonged to those subjects, so a gap is reported only if
 * this reader was `behind`. */
static void skip_deleted(struct jetstream *js,
                         struct transport_receipt *receipt)
{
    int64_t first = js->about.first;

    if (js->held_count > 0 && js->held[0].sequence < first)
        first = js->held[0].sequence;
    skip_to(js, first,
            js->about.exclusive || (js->about.by_limits && js->behind),
            receipt);
}

static enum status resume(struct jetstream *js,
                          struct transport_receipt *receipt, struct diag *diag)
{
    const struct connector_cursor *stored = transport_stored_cursor(receipt, 0);
    enum status status = jetstream_read_stream(js, &js->about, diag);
    struct connector_cursor *cursor = &js->cursor;

    if (status != STATUS_OK)
        return status;
    if (stored != NULL)
        *cursor = *stored;
    /* A restored stream has a new time of creation, but keeps its consumers. */
    if (stored != NULL && cursor->proof != js->about.identity &&
        (stored->moved || !js->consumer.has_history))
        *cursor = (struct connector_cursor){.epoch = cursor->epoch + 1,
                                            .next = !stored->moved};
    /* A purge also raises the consumer's ack floor, so the floor is used only
     * if there is no better cursor. */
    if (js->about.first <= cursor->next ||
        (stored == NULL && cursor->next == 0 && js->consumer.has_history))
        skip_to(js, js->consumer.floor + 1, false, receipt);
    if (cursor->next == 0)
        cursor->next = js->about.first > 0 ? js->about.first : 1;
    cursor->proof = js->about.identity;
    js->behind = js->resumed = true;
    skip_deleted(js, receipt);
    transport_cursor(receipt, cursor);
    return STATUS_OK;
}

/* The idle check also detects a deleted JetStream consumer. */
static enum status check_idle(struct jetstream *js,
                              struct transport_receipt *receipt,
                              struct diag *diag)
{
    enum status status = jetstream_read_stream(js, &js->about, diag);

    if (status == STATUS_OK)
        status = synchronize(js, diag);
    if (status != STATUS_OK || !js->resumed || js->recovering ||
        js->held_count > 0 || js->consumer.waiting > 0)
        return status;
    if (js->about.exclusive || js->behind)
        skip_deleted(js, receipt);
    js->behind = false;
    if (!js->about.exclusive &&
        clock_monotonic() - js->cursor_at > IDLE_CURSOR_US) {
        js->cursor_at = clock_monotonic();
        skip_to(js, js->about.last + 1, false, receipt);
    }
    return STATUS_OK;
}

static void give(struct jetstream *js, struct transport_receipt *receipt)
{
    struct nats_frame frame = held_frame(js, js->given);
    int64_t sequence = js->held[js->given++].sequence;
    struct wire_header header;

    transport_add_message(receipt, TEXT_NONE, frame.body);
    transport_add_position(receipt, &js->cursor, "%" PRId64, sequence);
    transport_add_header(receipt, TEXT_LITERAL("nats-subject"), frame.subject);
    while (nats_protocol_header(&frame.headers, &header))
        transport_add_header(receipt, header.name, header.value);
    skip_to(js, sequence + 1, false, receipt);
}

static enum status give_batch(struct jetstream *js,
                              struct transport_receipt *receipt,
                              struct diag *diag)
{
    if (js->behind && !js->about.exclusive &&
        js->held[0].sequence > js->cursor.next) {
        if (jetstream_read_stream(js, &js->about, diag) != STATUS_OK)
            return STATUS_UNAVAILABLE;
        skip_deleted(js, receipt);
    }
    while (!js->recovering && js->given < js->held_count &&
           transport_has_room(receipt)) {
        skip_to(js, js->held[js->given].sequence, js->about.exclusive, receipt);
        if (transport_has_room(receipt))
            give(js, receipt);
    }
    js->behind = js->consumer.waiting > 0;
    return STATUS_OK;
}

enum status jetstream_receive(void *session, struct transport_receipt *receipt,
                              struct diag *diag)
{
    struct jetstream *js = session;
    enum status status = STATUS_OK;
    bool late = false;

    js->given = 0;
    receipt->catching_up = true;
    while (status == STATUS_OK && js->recovering && !late) {
        status = synchronize(js, diag);
        if (status == STATUS_OK && js->recovering)
            status = fetch(js, JETSTREAM_WINDOW, diag);
        late = transport_left_ms(js->link.endpoint, receipt->deadline) == 0;
    }
    if (status != STATUS_OK || js->recovering)
        return status;
    if (!js->resumed)
        return transport_has_cursors(receipt) ? resume(js, receipt, diag)
                                              : STATUS_OK;
    while (status == STATUS_OK && js->held_count == 0 && !late) {
        status = fetch_batch(js, receipt->max, diag);
        late = transport_left_ms(js->link.endpoint, receipt->deadline) == 0;
    }
    if (status == STATUS_OK && !js->recovering)
        status = js->held_count > 0 ? give_batch(js, receipt, diag)
                                    : check_idle(js, receipt, diag);
    receipt->catching_up = js->recovering || !js->resumed ||
                           js->held_count > 0 || js->consumer.waiting > 0;
    return status;
}

enum status jetstream_acknowledge(void *session, int64_t deadline,
                                  struct diag *diag)
{
    struct jetstream *js = session;
    struct nats_frame reply;
    int64_t token = 0;

    for (size_t i = 0; i < js->given; i++)
        token = nats_link_queue(&js->link, held_frame(js, i).reply, TEXT_NONE,
                                TEXT_LITERAL("+ACK"), i + 1 == js->given);
    drop_held(js, js->given);
    return jetstream_await(js, token, deadline, &reply, diag);
}

void jetstream_release(struct jetstream *js)
{
    struct diag ignored;

    if (js->held_count == 0)
        return;
    for (size_t i = 0; i < js->held_count; i++)
        nats_link_queue(&js->link, held_frame(js, i).reply, TEXT_NONE,
                        TEXT_LITERAL("-NAK"), false);
    drop_held(js, js->held_count);
    (void)nats_link_flush(&js->link, clock_monotonic() + FETCH_US, &ignored);
}
