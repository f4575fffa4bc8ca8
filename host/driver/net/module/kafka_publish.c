#include "driver/net/module/kafka.h"

static enum connector_outcome outcome_of(rd_kafka_resp_err_t error)
{
    switch (error) {
    case RD_KAFKA_RESP_ERR_NO_ERROR:
        return CONNECTOR_SENT;
    case RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE:
    case RD_KAFKA_RESP_ERR_RECORD_LIST_TOO_LARGE:
        return CONNECTOR_OVERSIZE;
    case RD_KAFKA_RESP_ERR_INVALID_RECORD:
    case RD_KAFKA_RESP_ERR_INVALID_MSG:
        return CONNECTOR_REJECTED;
    case RD_KAFKA_RESP_ERR__QUEUE_FULL:
        return CONNECTOR_UNTRIED;
    default:
        return CONNECTOR_OUTAGE;
    }
}

void kafka_on_delivery(rd_kafka_t *client, const rd_kafka_message_t *message,
                       void *session)
{
    const struct kafka *kafka = session;
    enum connector_outcome outcome = outcome_of(message->err);
    bool refused = outcome == CONNECTOR_OVERSIZE ||
                   outcome == CONNECTOR_REJECTED;

    (void)client;
    /* A broker refuses a whole record batch, whichever record is at fault. */
    if (kafka->batch != NULL && (!refused || kafka->alone))
        transport_set_outcome(kafka->batch, message->_private, outcome,
                              rd_kafka_err2str(message->err));
}

static void produce(struct kafka *kafka, struct transport_send *send)
{
    const struct wire_message *wire = &send->wire;
    rd_kafka_headers_t *headers = rd_kafka_headers_new(wire->header_count);
    const rd_kafka_vu_t record[] = {
        {RD_KAFKA_VTYPE_RKT, {.rkt = kafka->topic}},
        {RD_KAFKA_VTYPE_KEY, {.mem = {(void *)wire->key.data, wire->key.len}}},
        {RD_KAFKA_VTYPE_VALUE,
         {.mem = {(void *)wire->body.data, wire->body.len}}},
        {RD_KAFKA_VTYPE_MSGFLAGS, {.i = RD_KAFKA_MSG_F_COPY}},
        {RD_KAFKA_VTYPE_OPAQUE, {.ptr = send}},
        {RD_KAFKA_VTYPE_HEADERS, {.headers = headers}},
    };
    rd_kafka_error_t *error;

    for (size_t i = 0; i < wire->header_count; i++) {
        const struct wire_header *header = &wire->headers[i];

        rd_kafka_header_add(headers, header->name.data,
                            (ssize_t)header->name.len, header->value.data,
                            (ssize_t)header->value.len);
    }
    error = rd_kafka_produceva(kafka->client, record,
                               sizeof(record) / sizeof(record[0]));
    if (error == NULL)
        return;
    transport_set_outcome(kafka->batch, send,
                          outcome_of(rd_kafka_error_code(error)),
                          rd_kafka_error_string(error));
    rd_kafka_error_destroy(error);
    rd_kafka_headers_destroy(headers);
}

/* A timeout is an outage here: it comes from a partition without a leader or
 * enough replicas, and must not count against that partition's messages. */
static enum status await_reports(struct kafka *kafka, struct diag *diag)
{
    int64_t deadline = kafka->batch->deadline;
    int ms;

    while ((ms = transport_slice_ms(kafka->endpoint, deadline)) > 0) {
        if (!rd_kafka_flush(kafka->client, ms))
            return STATUS_OK;
        if (kafka_health(kafka, deadline, diag) != STATUS_OK)
            return STATUS_UNAVAILABLE;
    }
    return diag_set(diag, STATUS_UNAVAILABLE,
                    "timed out waiting for an answer. %s", kafka->error);
}

enum status kafka_publish(void *session, struct transport_batch *batch,
                          struct diag *diag)
{
    struct kafka *kafka = session;
    enum status status;

    kafka->batch = batch;
    kafka->alone = batch->count == 1;
    for (size_t i = 0; i < batch->count; i++)
        produce(kafka, &batch->sends[i]);
    status = await_reports(kafka, diag);
    kafka->alone = true;
    for (size_t i = 0; status == STATUS_OK && i < batch->count; i++) {
        struct transport_send *send = &batch->sends[i];

        if (!send->has_outcome) {
            produce(kafka, send);
            status = await_reports(kafka, diag);
        }
        /* Fail the session, because the client would cache a missing topic or
         * permission for minutes. */
        if (send->result->outcome == CONNECTOR_OUTAGE)
            status = diag_set(diag, STATUS_UNAVAILABLE, "%s",
                              send->result->error);
    }
    kafka->batch = NULL;
    return status;
}
