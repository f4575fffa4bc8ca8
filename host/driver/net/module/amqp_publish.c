#include "driver/net/module/amqp_session.h"

#include <stdlib.h>

/* Bytes reserved in a header frame for properties other than headers. */
#define PROPERTIES_BYTES 1024
#define UNROUTABLE                                                             \
    "the message is unroutable; declare the queue or bind one to the exchange"

/* The messages that await a confirmation, by delivery tag. */
struct confirms {
    struct transport_batch *batch;
    size_t *index;
    size_t count;
    uint64_t first_tag;
};

static amqp_bytes_t bytes_of(struct text text)
{
    return (amqp_bytes_t){text.len, (void *)(text.len > 0 ? text.data : "")};
}

static int send_one(struct rabbit *rabbit, const struct transport_send *send,
                    struct arena *arena)
{
    const struct wire_message *wire = &send->wire;
    amqp_basic_properties_t properties = {
        ._flags = AMQP_BASIC_CONTENT_TYPE_FLAG | AMQP_BASIC_HEADERS_FLAG |
                  AMQP_BASIC_DELIVERY_MODE_FLAG,
        .delivery_mode = AMQP_DELIVERY_PERSISTENT,
        .message_id = bytes_of(send->event->id),
        .type = bytes_of(send->event->type),
    };
    amqp_table_t *table = &properties.headers;

    if (properties.message_id.len <= RABBIT_SHORT_MAX)
        properties._flags |= AMQP_BASIC_MESSAGE_ID_FLAG;
    if (properties.type.len <= RABBIT_SHORT_MAX)
        properties._flags |= AMQP_BASIC_TYPE_FLAG;
    table->entries = arena_alloc(arena,
                                 wire->header_count * sizeof(*table->entries));
    for (size_t i = 0; i < wire->header_count; i++) {
        const struct wire_header *header = &wire->headers[i];

        if (text_equal(header->name, TEXT_LITERAL("content-type")))
            properties.content_type = bytes_of(header->value);
        else
            table->entries[table->num_entries++] = (amqp_table_entry_t){
                bytes_of(header->name),
                {AMQP_FIELD_KIND_UTF8, {.bytes = bytes_of(header->value)}}};
    }
    return amqp_basic_publish(rabbit->connection, RABBIT_CHANNEL,
                              bytes_of(text_of(rabbit->endpoint->exchange)),
                              amqp_cstring_bytes(rabbit->endpoint->destination),
                              1 /* mandatory */, 0, &properties,
                              bytes_of(wire->body));
}

/* Whether the message has a header for which the broker would close the
 * channel, which would fail the whole batch. */
static bool has_illegal_header(const struct wire_message *wire)
{
    for (size_t i = 0; i < wire->header_count; i++) {
        struct text name = wire->headers[i].name;

        if (name.len > RABBIT_SHORT_MAX ||
            text_equal(name, TEXT_LITERAL("CC")) ||
            text_equal(name, TEXT_LITERAL("BCC")))
            return true;
    }
    return false;
}

static void confirm(const struct confirms *confirms, uint64_t tag,
                    bool multiple, enum connector_outcome outcome)
{
    uint64_t last = tag - confirms->first_tag;

    if (last >= confirms->count)
        return;
    for (uint64_t i = multiple ? 0 : last; i <= last; i++)
        transport_set_outcome(
            confirms->batch, &confirms->batch->sends[confirms->index[i]],
            outcome, "RabbitMQ refused the message; the queue may be full");
}

static struct text returned_header(const amqp_basic_properties_t *properties,
                                   const char *name)
{
    const amqp_table_t *table = &properties->headers;
    int count = properties->_flags & AMQP_BASIC_HEADERS_FLAG
                    ? table->num_entries
                    : 0;

    for (int i = 0; i < count; i++)
        if (text_equal(rabbit_text(table->entries[i].key), text_of(name)) &&
            table->entries[i].value.kind == AMQP_FIELD_KIND_UTF8)
            return rabbit_text(table->entries[i].value.value.bytes);
    return TEXT_NONE;
}

static bool is_returned(const amqp_basic_properties_t *properties,
                        const struct transport_send *send)
{
    static const char *const names[] = {"ce-id", "ce-source", "ce-type",
                                        "ce-partitionkey"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
        if (!text_equal(returned_header(properties, names[i]),
                        wire_header(&send->wire, names[i])))
            return false;
    return true;
}

/* Handles a message that the broker returned as unroutable. A return precedes
 * its message's ack and has no delivery tag. A headers exchange can route some
 * messages of a batch and return the rest. */
static enum status take_return(struct rabbit *rabbit,
                               struct transport_batch *batch, struct diag *diag)
{
    amqp_frame_t head;
    enum status status = rabbit_frame(rabbit, AMQP_FRAME_HEADER, &head, diag);
    size_t before = batch->outstanding;

    for (size_t i = 0; status == STATUS_OK && i < batch->count; i++) {
        struct transport_send *send = &batch->sends[i];

        if (send->has_outcome ||
            !is_returned(head.payload.properties.decoded, send))
            continue;
        send->result->doubt = CONNECTOR_DOUBT_REFUSED;
        transport_set_outcome(batch, send, CONNECTOR_OUTAGE, UNROUTABLE);
    }
    if (status == STATUS_OK && batch->outstanding == before)
        return diag_set(diag, STATUS_UNAVAILABLE, UNROUTABLE);
    return status;
}

static enum status await_confirm(struct rabbit *rabbit,
                                 const struct confirms *confirms,
                                 struct diag *diag)
{
    int ms = transport_slice_ms(rabbit->endpoint, rabbit->deadline);
    amqp_method_t method;
    enum status status = rabbit_next(rabbit, ms, &method, diag);
    const amqp_basic_ack_t *ack = method.decoded;
    const amqp_basic_nack_t *nack = method.decoded;

    if (method.id == AMQP_BASIC_ACK_METHOD)
        confirm(confirms, ack->delivery_tag, ack->multiple, CONNECTOR_SENT);
    else if (method.id == AMQP_BASIC_NACK_METHOD)
        confirm(confirms, nack->delivery_tag, nack->multiple, CONNECTOR_OUTAGE);
    else if (method.id == AMQP_BASIC_RETURN_METHOD)
        return take_return(rabbit, confirms->batch, diag);
    else if (status == STATUS_OK && ms == 0)
        return transport_timeout(diag);
    return status;
}

/* RabbitMQ reveals its size limit only in the text that closes the channel. */
static bool reject_oversize(struct transport_batch *batch, const char *reason)
{
    const char *limit = strstr(reason, "max size ");
    size_t before = batch->outstanding, max;

    if (limit == NULL || strstr(reason, "PRECONDITION_FAILED") != reason)
        return false;
    max = strtoul(limit + strlen("max size "), NULL, 10);
    for (size_t i = 0; max > 0 && i < batch->count; i++)
        if (batch->sends[i].wire.body.len > max)
            transport_set_outcome(batch, &batch->sends[i], CONNECTOR_OVERSIZE,
                                  reason);
    return batch->outstanding < before;
}

enum status rabbit_publish(void *session, struct transport_batch *batch,
                           struct diag *diag)
{
    struct rabbit *rabbit = session;
    size_t frame_max = (size_t)amqp_get_frame_max(rabbit->connection);
    struct confirms confirms = {
        .batch = batch,
        .index = arena_alloc(batch->arena, batch->count * sizeof(size_t)),
        .first_tag = rabbit->tag + 1,
    };
    enum status status = STATUS_OK;

    rabbit->deadline = batch->deadline;
    for (size_t i = 0; status == STATUS_OK && i < batch->count; i++) {
        struct transport_send *send = &batch->sends[i];

        if (wire_header_bytes(&send->wire) + PROPERTIES_BYTES > frame_max) {
            transport_set_outcome(
                batch, send, CONNECTOR_OVERSIZE,
                "the headers exceed an AMQP frame; reduce the metadata");
            continue;
        }
        if (has_illegal_header(&send->wire)) {
            transport_set_outcome(
                batch, send, CONNECTOR_REJECTED,
                "RabbitMQ reserves the headers CC and BCC, and "
                "a header's name has at most 255 bytes");
            continue;
        }
        status = rabbit_status(rabbit, send_one(rabbit, send, batch->arena),
                               diag);
        confirms.index[confirms.count++] = i;
        rabbit->tag++;
    }
    while (status == STATUS_OK && batch->outstanding > 0)
        status = await_confirm(rabbit, &confirms, diag);
    rabbit->deadline = 0;
    if (status == STATUS_REFUSED && reject_oversize(batch, diag->message))
        return STATUS_LIMIT;
    return status;
}
