#include "connector/module/amqp_session.h"

#include "base/buffer.h"

#include <inttypes.h>

#define PREFETCH 1000

static enum status declare(struct rabbit *rabbit, bool passive,
                           struct diag *diag)
{
    const amqp_queue_declare_ok_t *queue = amqp_queue_declare(
        rabbit->connection, RABBIT_CHANNEL,
        amqp_cstring_bytes(rabbit->endpoint->destination), passive,
        1 /* durable */, 0, 0, amqp_empty_table);

    if (queue != NULL)
        rabbit->backlog = queue->message_count;
    return rabbit_last_reply(rabbit, diag);
}

enum status rabbit_consume(struct rabbit *rabbit, struct diag *diag)
{
    amqp_connection_state_t connection = rabbit->connection;
    /* Declaring an existing queue fails unless all its arguments match. */
    enum status status = declare(rabbit, true, diag);

    if (status == STATUS_REFUSED &&
        strncmp(diag->message, "NOT_FOUND", 9) == 0) {
        amqp_send_method(connection, RABBIT_CHANNEL,
                         AMQP_CHANNEL_CLOSE_OK_METHOD,
                         &(amqp_channel_close_ok_t){0});
        if (amqp_channel_open(connection, RABBIT_CHANNEL) != NULL)
            status = declare(rabbit, false, diag);
    }
    if (status != STATUS_OK)
        return status;
    /* An exclusive consumer cannot overtake the messages that the previous
     * reader's connection still holds. */
    if (amqp_basic_qos(connection, RABBIT_CHANNEL, 0, PREFETCH, 0) != NULL)
        amqp_basic_consume(connection, RABBIT_CHANNEL,
                           amqp_cstring_bytes(rabbit->endpoint->destination),
                           amqp_empty_bytes, 0, 0, 1 /* exclusive */,
                           amqp_empty_table);
    return rabbit_last_reply(rabbit, diag);
}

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

        /* With ce_, the decoder knows that the value is not percent-encoded. */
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

static enum status next_frame(struct rabbit *rabbit, uint8_t type,
                              amqp_frame_t *frame, struct diag *diag)
{
    int code = amqp_simple_wait_frame(rabbit->connection, frame);

    if (code == AMQP_STATUS_OK && frame->frame_type != type)
        code = AMQP_STATUS_UNEXPECTED_STATE;
    return rabbit_status(rabbit, code, diag);
}

/* amqp_read_message fails on a header with an empty name, and one such message
 * would block the queue. */
static enum status take(struct rabbit *rabbit,
                        const amqp_basic_deliver_t *delivery,
                        struct transport_receipt *receipt, struct diag *diag)
{
    struct buffer body = BUFFER_EMPTY;
    amqp_frame_t head, part;
    enum status status = next_frame(rabbit, AMQP_FRAME_HEADER, &head, diag);

    while (status == STATUS_OK &&
           body.len < head.payload.properties.body_size) {
        status = next_frame(rabbit, AMQP_FRAME_BODY, &part, diag);
        if (status == STATUS_OK)
            buffer_append_text(&body, rabbit_text(part.payload.body_fragment));
    }
    if (status == STATUS_OK) {
        rabbit->tag = delivery->delivery_tag;
        transport_add_message(receipt, TEXT_NONE, buffer_text(&body),
                              TEXT_NONE);
        take_headers(head.payload.properties.decoded, receipt);
        transport_add_header(receipt, TEXT_LITERAL("routing-key"),
                             rabbit_text(delivery->routing_key));
    }
    buffer_free(&body);
    return status;
}

enum status rabbit_receive(void *session, struct transport_receipt *receipt,
                           struct diag *diag)
{
    struct rabbit *rabbit = session;
    enum status status = STATUS_OK;

    rabbit->deadline = receipt->deadline + CONNECTOR_CONNECT_US;
    while (status == STATUS_OK && transport_has_room(receipt)) {
        int ms = receipt->count > 0
                     ? 0
                     : transport_slice_ms(rabbit->endpoint, receipt->deadline);
        amqp_method_t method;

        status = rabbit_next(rabbit, ms, &method, diag);
        if (method.id == AMQP_BASIC_DELIVER_METHOD)
            status = take(rabbit, method.decoded, receipt, diag);
        else if (method.id == AMQP_BASIC_CANCEL_METHOD)
            status = diag_set(diag, STATUS_UNAVAILABLE,
                              "the queue was deleted or became unavailable");
        else if (ms == 0)
            break;
    }
    /* Deliveries are pushed, so silence alone does not prove an empty queue. */
    receipt->catching_up = rabbit->backlog > 0;
    if (status == STATUS_OK && receipt->count == 0 && receipt->catching_up)
        status = declare(rabbit, true, diag);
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
