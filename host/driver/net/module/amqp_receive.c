#include "driver/net/module/amqp_session.h"

#include "base/buffer.h"

#include <inttypes.h>
#include <stdlib.h>

/* A stream does not signal its end, so silence for this long counts as the
 * end. */
#define STREAM_QUIET_US CLOCK_SECOND
#define STREAM_CHECK_US (3 * CLOCK_SECOND)

/* Returns false for tables, arrays and other values without a text form. */
static bool format_value(const amqp_field_value_t *field, struct buffer *out)
{
    char time[CLOCK_TEXT_SIZE];

    switch (field->kind) {
    case AMQP_FIELD_KIND_UTF8:
    case AMQP_FIELD_KIND_BYTES:
        buffer_append_text(out, rabbit_text(field->value.bytes));
        return true;
    case AMQP_FIELD_KIND_BOOLEAN:
        buffer_append_string(out, field->value.boolean ? "true" : "false");
        return true;
    case AMQP_FIELD_KIND_TIMESTAMP:
        if (field->value.u64 > CLOCK_MAX / CLOCK_SECOND)
            return false;
        clock_format(field->value.i64 * CLOCK_SECOND, time);
        buffer_append_string(out, time);
        return true;
#define NUMBER(kind, member, format)                                           \
    case AMQP_FIELD_KIND_##kind:                                               \
        buffer_printf(out, "%" format, field->value.member);                   \
        return true
        NUMBER(I8, i8, PRId8);
        NUMBER(U8, u8, PRIu8);
        NUMBER(I16, i16, PRId16);
        NUMBER(U16, u16, PRIu16);
        NUMBER(I32, i32, PRId32);
        NUMBER(U32, u32, PRIu32);
        NUMBER(I64, i64, PRId64);
        NUMBER(U64, u64, PRIu64);
        NUMBER(F32, f32, ".9g");
        NUMBER(F64, f64, ".17g");
#undef NUMBER
    default:
        return false;
    }
}

static void take_headers(const amqp_basic_properties_t *p,
                         struct transport_receipt *receipt)
{
    const struct {
        amqp_flags_t flag;
        const char *name;
        const amqp_bytes_t *value;
    } properties[] = {
        {AMQP_BASIC_CONTENT_TYPE_FLAG, "content-type", &p->content_type},
        {AMQP_BASIC_CONTENT_ENCODING_FLAG, "content-encoding",
         &p->content_encoding},
        {AMQP_BASIC_MESSAGE_ID_FLAG, "message-id", &p->message_id},
        {AMQP_BASIC_TYPE_FLAG, "type", &p->type},
        {AMQP_BASIC_CORRELATION_ID_FLAG, "correlation-id", &p->correlation_id},
        {AMQP_BASIC_REPLY_TO_FLAG, "reply-to", &p->reply_to},
    };
    int count = p->_flags & AMQP_BASIC_HEADERS_FLAG ? p->headers.num_entries
                                                    : 0;
    struct buffer value = BUFFER_EMPTY;

    for (int i = 0; i < count; i++) {
        amqp_bytes_t name = p->headers.entries[i].key;

        /* Rewrite the prefix ce- as ce_, which tells the decoder that the value
         * is not percent-encoded. */
        if (name.len > 3 && strncasecmp(name.bytes, "ce-", 3) == 0)
            ((char *)name.bytes)[2] = '_';
        buffer_clear(&value);
        if (format_value(&p->headers.entries[i].value, &value))
            transport_add_header(receipt, rabbit_text(name),
                                 buffer_text(&value));
    }
    buffer_free(&value);
    for (size_t i = 0; i < sizeof(properties) / sizeof(properties[0]); i++)
        if (p->_flags & properties[i].flag)
            transport_add_header(receipt, text_of(properties[i].name),
                                 rabbit_text(*properties[i].value));
}

/* amqp_read_message fails on a header with an empty name, and one such message
 * would block the queue. */
static enum status take(struct rabbit *rabbit,
                        const amqp_basic_deliver_t *delivery,
                        struct transport_receipt *receipt, struct diag *diag)
{
    struct buffer body = BUFFER_EMPTY;
    amqp_frame_t head, part;
    enum status status = rabbit_frame(rabbit, AMQP_FRAME_HEADER, &head, diag);

    while (status == STATUS_OK &&
           body.len < head.payload.properties.body_size) {
        status = rabbit_frame(rabbit, AMQP_FRAME_BODY, &part, diag);
        if (status == STATUS_OK)
            buffer_append_text(&body, rabbit_text(part.payload.body_fragment));
    }
    if (status == STATUS_OK) {
        rabbit->tag = delivery->delivery_tag;
        transport_add_message(receipt, TEXT_NONE, buffer_text(&body));
        take_headers(head.payload.properties.decoded, receipt);
        transport_add_header(receipt, TEXT_LITERAL("routing-key"),
                             rabbit_text(delivery->routing_key));
    }
    buffer_free(&body);
    return status;
}

/* Restarts at the beginning, because the cursor belongs to another stream.
 * Reading everything again is safe, because the inbox recognizes duplicates. */
static void rewind_stream(struct rabbit *rabbit,
                          struct transport_receipt *receipt)
{
    struct connector_cursor *cursor = &rabbit->stream.cursor;

    *cursor = (struct connector_cursor){.epoch = cursor->epoch + 1};
    transport_cursor(receipt, cursor);
    receipt->count = 0;
    rabbit->stream.phase = RABBIT_STALE;
}

/* Compares the offset of the receipt's last message, which came from a stream,
 * with the cursor. Keeps the message and advances the cursor, or drops the
 * message. */
static void follow_stream(struct rabbit *rabbit,
                          struct transport_receipt *receipt)
{
    struct rabbit_stream *stream = &rabbit->stream;
    struct wire_message message = receipt->messages[receipt->count - 1];
    int64_t next = stream->cursor.next, proof = transport_proof(receipt, 0);
    int64_t offset = -1;

    /* Use the last offset header: the broker appends its own, and a forwarded
     * message may already have one. */
    for (size_t i = 0; i < message.header_count; i++)
        if (text_equal(message.headers[i].name,
                       TEXT_LITERAL("x-stream-offset")))
            offset = strtoll(message.headers[i].value.data, NULL, 10);
    stream->heard_at = clock_monotonic();
    if (offset < 0) { /* not a stream: older servers ignore the offset */
        rabbit->is_stream = false;
    } else if (stream->phase == RABBIT_UNCHECKED && offset < next) {
        receipt->count--;
        stream->phase = RABBIT_CHECKED;
        if (offset != next - 1 || proof != stream->cursor.proof)
            rewind_stream(rabbit, receipt);
    } else if (stream->phase == RABBIT_READING && offset != next) {
        /* Only a new subscription shows whether the offsets were deleted. */
        receipt->count--;
        stream->phase = RABBIT_STALE;
    } else if (stream->phase == RABBIT_UNCHECKED && offset > next) {
        receipt->count--;
        transport_add_gap(receipt, &stream->cursor, offset - next, false,
                          "offsets %" PRId64 " to %" PRId64, next, offset - 1);
        stream->cursor.next = offset;
        transport_cursor(receipt, &stream->cursor);
        stream->phase = RABBIT_STALE;
    } else {
        stream->phase = RABBIT_READING;
        stream->cursor.next = offset + 1;
        stream->cursor.proof = proof;
        transport_cursor(receipt, &stream->cursor);
    }
}

static enum status resume(struct rabbit *rabbit,
                          const struct transport_receipt *receipt,
                          struct diag *diag)
{
    const struct connector_cursor *stored = transport_stored_cursor(receipt, 0);

    if (stored != NULL && !stored->moved)
        rabbit->stream.cursor = *stored;
    rabbit->stream.phase = rabbit->stream.cursor.next > 0 ? RABBIT_UNCHECKED
                                                          : RABBIT_CHECKED;
    return rabbit_consume(rabbit, diag);
}

static enum status read_batch(struct rabbit *rabbit,
                              struct transport_receipt *receipt,
                              struct diag *diag)
{
    enum status status = STATUS_OK;

    while (status == STATUS_OK && transport_has_room(receipt) &&
           rabbit->stream.phase != RABBIT_STALE) {
        int ms = receipt->count > 0
                     ? 0
                     : transport_slice_ms(rabbit->endpoint, receipt->deadline);
        amqp_method_t method;

        status = rabbit_next(rabbit, ms, &method, diag);
        if (method.id == AMQP_BASIC_DELIVER_METHOD) {
            status = take(rabbit, method.decoded, receipt, diag);
            if (status == STATUS_OK && rabbit->is_stream)
                follow_stream(rabbit, receipt);
        } else if (method.id == AMQP_BASIC_CANCEL_METHOD) {
            status = diag_set(diag, STATUS_UNAVAILABLE,
                              "the queue was deleted or became unavailable");
        } else if (ms == 0) {
            break;
        }
    }
    return status;
}

/* Deliveries are pushed, so silence alone does not prove an empty queue. */
static enum status check_silence(struct rabbit *rabbit,
                                 struct transport_receipt *receipt,
                                 struct diag *diag)
{
    const struct rabbit_stream *stream = &rabbit->stream;
    int64_t silence = clock_monotonic() - stream->heard_at;

    if (!rabbit->is_stream) {
        receipt->catching_up = rabbit->backlog > 0;
        return receipt->catching_up ? rabbit_count(rabbit, diag) : STATUS_OK;
    }
    /* A subscription beyond the end of a shorter stream delivers nothing. */
    if (stream->phase == RABBIT_UNCHECKED && silence > STREAM_CHECK_US)
        rewind_stream(rabbit, receipt);
    receipt->catching_up = silence < STREAM_QUIET_US ||
                           stream->phase == RABBIT_UNCHECKED ||
                           stream->phase == RABBIT_STALE;
    return STATUS_OK;
}

enum status rabbit_receive(void *session, struct transport_receipt *receipt,
                           struct diag *diag)
{
    struct rabbit *rabbit = session;
    enum status status = STATUS_OK;

    receipt->restart = rabbit->stream.phase == RABBIT_STALE;
    if (receipt->restart ||
        (!rabbit->consuming && !transport_has_cursors(receipt)))
        return STATUS_OK;
    rabbit->deadline = receipt->deadline + CONNECTOR_CONNECT_US;
    if (!rabbit->consuming)
        status = resume(rabbit, receipt, diag);
    if (status == STATUS_OK)
        status = read_batch(rabbit, receipt, diag);
    if (status == STATUS_OK && receipt->count == 0)
        status = check_silence(rabbit, receipt, diag);
    rabbit->deadline = 0;
    return status;
}

enum status rabbit_acknowledge(void *session, int64_t deadline,
                               struct diag *diag)
{
    struct rabbit *rabbit = session;
    enum status status;

    rabbit->deadline = deadline;
    status = rabbit_status(
        rabbit,
        amqp_basic_ack(rabbit->connection, RABBIT_CHANNEL, rabbit->tag, 1),
        diag);
    rabbit->deadline = 0;
    return status;
}
