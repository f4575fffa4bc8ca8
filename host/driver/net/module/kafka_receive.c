#include "driver/net/module/kafka.h"

#define SEEK_MS 5000

/* Adds the record to the receipt and returns its proof. */
static int64_t add_record(const rd_kafka_message_t *message,
                          struct transport_receipt *receipt)
{
    rd_kafka_headers_t *headers;
    const char *name;
    const void *value;
    size_t len;

    transport_add_message(receipt,
                          (struct text){message->key, message->key_len},
                          (struct text){message->payload, message->len});
    receipt->messages[receipt->count - 1].tombstone = message->payload == NULL;
    if (!rd_kafka_message_headers(message, &headers))
        for (size_t i = 0;
             !rd_kafka_header_get_all(headers, i, &name, &value, &len); i++)
            transport_add_header(receipt, text_of(name),
                                 (struct text){value, len});
    /* A stream processor appends to the headers of its input, and Kafka clients
     * use the last header with a name. */
    transport_drop_overridden(receipt);
    return transport_proof(receipt, rd_kafka_message_timestamp(message, NULL));
}

/* Checks whether the topic was recreated. `message` is the first result of
 * fetching the record before the cursor. */
static void check(struct kafka *kafka, struct kafka_partition *p,
                  const rd_kafka_message_t *message,
                  struct transport_receipt *receipt)
{
    bool found = !message->err && message->offset == p->cursor.next - 1;
    /* Compaction may have removed the record, but compaction does not remove
     * the group's committed offset. */
    bool recreated = p->cursor.proof != 0 && !p->has_commit;
    int64_t from;

    if (found) {
        int64_t proof = add_record(message, receipt);

        receipt->count--;
        recreated = p->cursor.proof != 0 && p->cursor.proof != proof;
        if (p->cursor.proof == 0) {
            p->cursor.proof = proof;
            transport_cursor(receipt, &p->cursor);
        }
    }
    from = kafka_continue(kafka, p, recreated);
    if ((!found || from != message->offset + 1) &&
        rd_kafka_seek(message->rkt, message->partition, from, SEEK_MS))
        kafka->stale = true;
}

static void take(struct kafka *kafka, const rd_kafka_message_t *message,
                 struct transport_receipt *receipt)
{
    struct kafka_partition *p = kafka_partition(kafka, message->partition);

    if (p == NULL)
        return;
    if (p->checking) {
        check(kafka, p, message, receipt);
        return;
    }
    p->at_end = message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF;
    if (!p->at_end) {
        p->cursor.proof = add_record(message, receipt);
        p->cursor.next = message->offset + 1;
        transport_add_position(receipt, &p->cursor, "%s/%" PRId32 "/%" PRId64,
                               kafka->endpoint->destination, message->partition,
                               message->offset);
        transport_cursor(receipt, &p->cursor);
    }
    /* The partition's end can lie after transaction markers, which are not a
     * backlog. */
    if (!p->at_end || message->offset > p->position) {
        p->position = message->offset + !p->at_end;
        kafka_advance(kafka, message->partition, p->position);
    }
}

static void add_gaps(struct kafka *kafka, struct transport_receipt *receipt)
{
    for (size_t i = 0; i < kafka->partition_count; i++) {
        struct kafka_partition *p = &kafka->partitions[i];

        if (p->gap_from < 0 || !transport_has_room(receipt))
            continue;
        transport_add_gap(receipt, &p->cursor, p->low - p->gap_from, false,
                          "%s, partition %" PRId32 ", offsets %" PRId64
                          " to %" PRId64,
                          kafka->endpoint->destination, p->cursor.partition,
                          p->gap_from, p->low - 1);
        kafka_advance(kafka, p->cursor.partition, p->low);
        p->gap_from = -1;
    }
}

static enum status read_batch(struct kafka *kafka,
                              struct transport_receipt *receipt,
                              struct diag *diag)
{
    enum status status = STATUS_OK;

    add_gaps(kafka, receipt);
    while (status == STATUS_OK && transport_has_room(receipt) &&
           kafka->offered == NULL && !kafka->stale) {
        int ms = receipt->count > 0
                     ? 0
                     : transport_slice_ms(kafka->endpoint, receipt->deadline);
        rd_kafka_message_t *message = rd_kafka_consumer_poll(kafka->client, ms);

        if (message == NULL && ms == 0)
            break;
        if (message == NULL)
            continue;
        if (!message->err || message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF)
            take(kafka, message, receipt);
        else if (message->err == RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET)
            kafka->stale = true;
        else
            status = diag_set(diag, STATUS_UNAVAILABLE, "%s",
                              rd_kafka_message_errstr(message));
        rd_kafka_message_destroy(message);
    }
    return status;
}

enum status kafka_receive(void *session, struct transport_receipt *receipt,
                          struct diag *diag)
{
    struct kafka *kafka = session;
    enum status status = STATUS_OK;

    if (!kafka->subscribed)
        status = kafka_subscribe(kafka, diag);
    if (kafka->offered != NULL && transport_has_cursors(receipt))
        status = kafka_take_offer(kafka, receipt, diag);
    if (status == STATUS_OK)
        status = read_batch(kafka, receipt, diag);
    if (status == STATUS_OK && receipt->count > 0)
        status = kafka_confirm(kafka, diag);
    if (status == STATUS_OK && receipt->count == 0)
        status = kafka_health(kafka, clock_monotonic() + CONNECTOR_CONNECT_US,
                              diag);
    if (status == STATUS_OK && receipt->count == 0)
        status = kafka_acknowledge(
            kafka, clock_monotonic() + CONNECTOR_CONNECT_US, diag);
    receipt->catching_up = !kafka->assigned;
    for (size_t i = 0; i < kafka->partition_count; i++)
        receipt->catching_up |= !kafka->partitions[i].at_end;
    /* A deleted partition never reaches its end, so no measurement follows. */
    if (status == STATUS_OK && receipt->count == 0 && receipt->catching_up &&
        kafka->assigned)
        status = kafka_confirm(kafka, diag);
    receipt->restart = kafka->stale;
    return status;
}

static rd_kafka_resp_err_t commit(struct kafka *kafka, int64_t deadline)
{
    rd_kafka_queue_t *queue = rd_kafka_queue_new(kafka->client);
    rd_kafka_resp_err_t error = rd_kafka_commit_queue(
        kafka->client, kafka->offsets, queue, NULL, NULL);
    rd_kafka_event_t *answer = NULL;

    while (!error && answer == NULL) {
        int ms = transport_slice_ms(kafka->endpoint, deadline);

        answer = rd_kafka_queue_poll(queue, ms);
        if (answer != NULL)
            error = rd_kafka_event_error(answer);
        else if (ms == 0)
            error = RD_KAFKA_RESP_ERR__TIMED_OUT;
    }
    rd_kafka_event_destroy(answer);
    rd_kafka_queue_destroy(queue);
    return error;
}

enum status kafka_acknowledge(void *session, int64_t deadline,
                              struct diag *diag)
{
    struct kafka *kafka = session;
    rd_kafka_resp_err_t error;

    if (kafka->offsets->cnt == 0)
        return STATUS_OK;
    /* If the topic was recreated, committing an offset of the old topic would
     * skip records of the new one. */
    if (kafka_confirm(kafka, diag) != STATUS_OK)
        return STATUS_UNAVAILABLE;
    if (kafka->stale)
        return STATUS_OK;
    error = commit(kafka, deadline);
    while (kafka->offsets->cnt > 0) {
        int last = kafka->offsets->cnt - 1;
        struct kafka_partition *p = kafka_partition(
            kafka, kafka->offsets->elems[last].partition);

        if (p != NULL && !error)
            p->has_commit = true;
        rd_kafka_topic_partition_list_del_by_idx(kafka->offsets, last);
    }
    /* During a rebalance, reconnecting would only start another one. The
     * partition's next owner reads the batch again. */
    if (!error || error == RD_KAFKA_RESP_ERR_REBALANCE_IN_PROGRESS ||
        error == RD_KAFKA_RESP_ERR_ILLEGAL_GENERATION)
        return STATUS_OK;
    return diag_set(diag, STATUS_UNAVAILABLE, "cannot commit offsets: %s",
                    rd_kafka_err2str(error));
}
