/*
 * Kafka -- the librdkafka client that the producer and the consumer share.
 */
#ifndef HOST_CONNECTOR_MODULE_KAFKA_H
#define HOST_CONNECTOR_MODULE_KAFKA_H

#include "connector/transport.h"

#include <librdkafka/rdkafka.h>

struct kafka {
    const struct endpoint *endpoint;
    rd_kafka_t *client;
    bool suspect;    /* the client has reported that no broker is connected */
    char error[400]; /* the most recent connection error */
    /* Producer: */
    rd_kafka_topic_t *topic;
    struct transport_batch *batch; /* NULL outside kafka_publish */
    bool alone;                    /* only one message is in flight */
    /* Consumer: */
    rd_kafka_topic_partition_list_t *unread; /* assigned, not read to the end */
    rd_kafka_topic_partition_list_t *offsets; /* to commit */
};

/** UNAVAILABLE: no broker answers, or the client has failed permanently. */
enum status kafka_health(struct kafka *kafka, int64_t deadline,
                         struct diag *diag);

void kafka_on_delivery(rd_kafka_t *client, const rd_kafka_message_t *message,
                       void *session);
enum status kafka_publish(void *session, struct transport_batch *batch,
                          struct diag *diag);

void kafka_on_rebalance(rd_kafka_t *client, rd_kafka_resp_err_t event,
                        rd_kafka_topic_partition_list_t *partitions,
                        void *session);
enum status kafka_subscribe(struct kafka *kafka, struct diag *diag);
void kafka_leave_group(struct kafka *kafka);
enum status kafka_receive(void *session, struct transport_receipt *receipt,
                          struct diag *diag);
enum status kafka_acknowledge(void *session, int64_t deadline,
                              struct diag *diag);

#endif
