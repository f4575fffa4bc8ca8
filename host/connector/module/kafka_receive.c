#include "connector/module/kafka.h"

static void drop_list(rd_kafka_topic_partition_list_t **list)
{
    if (*list != NULL)
        rd_kafka_topic_partition_list_destroy(*list);
    *list = NULL;
}

void kafka_on_rebalance(rd_kafka_t *client, rd_kafka_resp_err_t event,
                        rd_kafka_topic_partition_list_t *partitions,
                        void *session)
{
    bool assign = event == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS;
    const char *protocol = rd_kafka_rebalance_protocol(client);
    struct kafka *kafka = session;

    drop_list(&kafka->unread);
    if (assign)
        kafka->unread = rd_kafka_topic_partition_list_copy(partitions);
    if (protocol == NULL || strcmp(protocol, "COOPERATIVE") != 0)
        rd_kafka_assign(client, assign ? partitions : NULL);
    else if (assign)
        rd_kafka_error_destroy(rd_kafka_incremental_assign(client, partitions));
    else
        rd_kafka_error_destroy(
            rd_kafka_incremental_unassign(client, partitions));
}

enum status kafka_subscribe(struct kafka *kafka, struct diag *diag)
{
    rd_kafka_topic_partition_list_t *topics = rd_kafka_topic_partition_list_new(
        1);
    rd_kafka_resp_err_t error;

    rd_kafka_poll_set_consumer(kafka->client);
    rd_kafka_topic_partition_list_add(topics, kafka->endpoint->destination,
                                      RD_KAFKA_PARTITION_UA);
    error = rd_kafka_subscribe(kafka->client, topics);
    drop_list(&topics);
    if (error)
        return diag_set(diag, STATUS_UNAVAILABLE, "%s",
                        rd_kafka_err2str(error));
    return STATUS_OK;
}

/* Leaving spares the next reader the session timeout. rd_kafka_consumer_close
 * would wait for that timeout itself when the broker is down. */
void kafka_leave_group(struct kafka *kafka)
{
    rd_kafka_queue_t *queue = rd_kafka_queue_new(kafka->client);
    int64_t deadline = clock_monotonic() + CLOCK_SECOND;

    rd_kafka_error_destroy(rd_kafka_consumer_close_queue(kafka->client, queue));
    while (!rd_kafka_consumer_closed(kafka->client) &&
           clock_monotonic() < deadline) {
        rd_kafka_message_t *message = rd_kafka_consume_queue(queue, 10);

        if (message != NULL)
            rd_kafka_message_destroy(message);
    }
    rd_kafka_queue_destroy(queue);
    drop_list(&kafka->unread);
    drop_list(&kafka->offsets);
}

static rd_kafka_topic_partition_t *entry(rd_kafka_topic_partition_list_t *list,
                                         const char *topic, int32_t partition)
{
    rd_kafka_topic_partition_t *found = rd_kafka_topic_partition_list_find(
        list, topic, partition);

    return found != NULL
               ? found
               : rd_kafka_topic_partition_list_add(list, topic, partition);
}

static void take(struct kafka *kafka, const rd_kafka_message_t *message,
                 struct transport_receipt *receipt)
{
    const char *topic = kafka->endpoint->destination, *name;
    rd_kafka_headers_t *headers;
    const void *value;
    char position[300];
    size_t len;

    (void)snprintf(position, sizeof(position), "%s/%" PRId32 "/%" PRId64, topic,
                   message->partition, message->offset);
    transport_add_message(
        receipt, (struct text){message->key, message->key_len},
        (struct text){message->payload, message->len}, text_of(position));
    entry(kafka->offsets, topic, message->partition)->offset = message->offset +
                                                               1;
    if (kafka->unread != NULL)
        entry(kafka->unread, topic, message->partition);
    if (rd_kafka_message_headers(message, &headers))
        return;
    for (size_t i = 0;
         !rd_kafka_header_get_all(headers, i, &name, &value, &len); i++)
        transport_add_header(receipt, text_of(name), (struct text){value, len});
}

enum status kafka_receive(void *session, struct transport_receipt *receipt,
                          struct diag *diag)
{
    struct kafka *kafka = session;
    const struct endpoint *endpoint = kafka->endpoint;
    enum status status = STATUS_OK;

    drop_list(&kafka->offsets);
    kafka->offsets = rd_kafka_topic_partition_list_new(8);
    while (status == STATUS_OK && transport_has_room(receipt)) {
        int ms = receipt->count > 0
                     ? 0
                     : transport_slice_ms(endpoint, receipt->deadline);
        rd_kafka_message_t *message = rd_kafka_consumer_poll(kafka->client, ms);

        if (message == NULL && ms == 0)
            break;
        if (message == NULL)
            continue;
        if (!message->err)
            take(kafka, message, receipt);
        else if (message->err != RD_KAFKA_RESP_ERR__PARTITION_EOF)
            status = diag_set(diag, STATUS_UNAVAILABLE, "%s",
                              rd_kafka_message_errstr(message));
        else if (kafka->unread != NULL)
            rd_kafka_topic_partition_list_del(
                kafka->unread, endpoint->destination, message->partition);
        rd_kafka_message_destroy(message);
    }
    receipt->catching_up = kafka->unread == NULL || kafka->unread->cnt > 0;
    if (status == STATUS_OK && receipt->count == 0)
        status = kafka_health(kafka, clock_monotonic() + CONNECTOR_CONNECT_US,
                              diag);
    return status;
}

enum status kafka_acknowledge(void *session, int64_t deadline,
                              struct diag *diag)
{
    struct kafka *kafka = session;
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
    /* During a rebalance, reconnecting would only start another one. The
     * partition's next owner reads the batch again. */
    if (!error || error == RD_KAFKA_RESP_ERR_REBALANCE_IN_PROGRESS ||
        error == RD_KAFKA_RESP_ERR_ILLEGAL_GENERATION)
        return STATUS_OK;
    return diag_set(diag, STATUS_UNAVAILABLE, "cannot commit offsets: %s",
                    rd_kafka_err2str(error));
}
