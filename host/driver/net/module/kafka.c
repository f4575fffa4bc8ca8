#include "driver/net/module/kafka.h"

#include "base/module.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define PROBE_MS     2000
#define TOPIC_MAX    249
#define TOPIC_CHARACTERS                                                       \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

/* Options that users cannot set, because the delivery guarantees depend on
 * them. */
static const char *const RESERVED[] = {
    "enable.auto.commit",
    "enable.partition.eof",
    "delivery.report.only.error",
    "transactional.id",
    "acks",
    "request.required.acks",
    "group.id",
};

static enum status apply(rd_kafka_conf_t *conf, const struct endpoint *endpoint,
                         const struct connector_pair *pairs, size_t count,
                         struct diag *diag)
{
    for (size_t i = 0; i < count; i++) {
        char error[400];

        if (pairs[i].value != NULL &&
            rd_kafka_conf_set(conf, pairs[i].name, pairs[i].value, error,
                              sizeof(error)) != RD_KAFKA_CONF_OK)
            return diag_set(diag, STATUS_CONFIG, "brokers.%s.options: %s",
                            endpoint->broker, error);
    }
    return STATUS_OK;
}

static enum status configure(rd_kafka_conf_t *conf, const struct endpoint *e,
                             struct diag *diag)
{
    static const char *const protocols[2][2] = {{"plaintext", "ssl"},
                                                {"sasl_plaintext", "sasl_ssl"}};
    const struct connector_pair defaults[] = {
        {"bootstrap.servers", e->servers},
        {"client.id", "moontide"},
        {"security.protocol", protocols[e->username != NULL][e->tls]},
        {"sasl.mechanism", e->username != NULL ? "PLAIN" : NULL},
        {"sasl.username", e->username},
        {"sasl.password", e->password},
        {"ssl.ca.location", e->tls_ca},
        {"ssl.certificate.location", e->tls_cert},
        {"ssl.key.location", e->tls_key},
        {"ssl.endpoint.identification.algorithm", "https"},
        {"socket.connection.setup.timeout.ms", "5000"},
        {"socket.nagle.disable", "true"},
        {"socket.keepalive.enable", "true"},
        {"topic.metadata.propagation.max.ms", "3000"},
        {"enable.idempotence", e->group == NULL ? "true" : NULL},
        {"partitioner", "murmur2_random"}, /* as in the Java client */
        {"group.id", e->group},
        {"enable.auto.commit", "false"},
        {"enable.partition.eof", "true"},
        {"session.timeout.ms", "10000"},
        {"heartbeat.interval.ms", "1000"},
        {"queued.min.messages", "30000"},
        {"queued.max.messages.kbytes", "16384"},
    };

    /* The client would skip deleted records silently. kafka_group.c applies
     * the user's value of this option instead. */
    const struct connector_pair reset = {"auto.offset.reset", "error"};

    if (apply(conf, e, defaults, COUNT(defaults), diag) != STATUS_OK ||
        apply(conf, e, e->options, e->option_count, diag) != STATUS_OK)
        return STATUS_CONFIG;
    return apply(conf, e, &reset, 1, diag);
}

static enum status kafka_check(const struct endpoint *endpoint,
                               struct diag *diag)
{
    size_t len = strspn(endpoint->destination, TOPIC_CHARACTERS);
    rd_kafka_conf_t *conf;
    enum status status;

    if (endpoint->destination[len] != '\0' || len > TOPIC_MAX)
        return diag_set(diag, STATUS_CONFIG,
                        "'%s' is not a Kafka topic; use up to %d letters, "
                        "digits, dots, underscores and hyphens",
                        endpoint->destination, TOPIC_MAX);
    for (size_t i = 0; i < COUNT(RESERVED); i++)
        if (transport_option(endpoint, RESERVED[i]) != NULL)
            return diag_set(
                diag, STATUS_CONFIG,
                "brokers.%s.options: Moontide manages %s; remove it",
                endpoint->broker, RESERVED[i]);
    conf = rd_kafka_conf_new();
    status = configure(conf, endpoint, diag);
    rd_kafka_conf_destroy(conf);
    return status;
}

static void on_error(rd_kafka_t *client, int error, const char *reason,
                     void *session)
{
    struct kafka *kafka = session;

    if (client != kafka->client)
        return;
    if (error == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN)
        kafka->suspect = true;
    else
        text_clean(text_of(reason), kafka->error, sizeof(kafka->error));
}

enum status kafka_health(struct kafka *kafka, int64_t deadline,
                         struct diag *diag)
{
    int ms = transport_left_ms(kafka->endpoint, deadline);
    const struct rd_kafka_metadata *metadata;

    if (rd_kafka_fatal_error(kafka->client, kafka->error, sizeof(kafka->error)))
        return diag_set(diag, STATUS_UNAVAILABLE, "%s", kafka->error);
    if (!kafka->suspect)
        return STATUS_OK;
    /* Probe the brokers, because the client also reports all brokers down when
     * it has yet to try a host's second address, or after a broker has closed
     * an idle connection. */
    if (rd_kafka_metadata(kafka->client, 0, NULL, &metadata,
                          ms < PROBE_MS ? ms : PROBE_MS))
        return diag_set(diag, STATUS_UNAVAILABLE, "no broker is available. %s",
                        kafka->error);
    rd_kafka_metadata_destroy(metadata);
    kafka->suspect = false;
    kafka->error[0] = '\0';
    return STATUS_OK;
}

static enum status open_probe(struct kafka *kafka, struct diag *diag)
{
    rd_kafka_conf_t *conf = rd_kafka_conf_dup(rd_kafka_conf(kafka->client));

    kafka->probe = rd_kafka_new(RD_KAFKA_CONSUMER, conf, kafka->error,
                                sizeof(kafka->error));
    if (kafka->probe != NULL)
        return STATUS_OK;
    rd_kafka_conf_destroy(conf);
    return diag_set(diag, STATUS_CONFIG, "%s", kafka->error);
}

static enum status kafka_connect(void *session, const struct endpoint *endpoint,
                                 int64_t deadline, struct diag *diag)
{
    struct kafka *kafka = session;
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    bool consumer = endpoint->group != NULL;

    (void)deadline;
    kafka->endpoint = endpoint;
    rd_kafka_conf_set_opaque(conf, kafka);
    rd_kafka_conf_set_error_cb(conf, on_error);
    rd_kafka_conf_set_dr_msg_cb(conf, kafka_on_delivery);
    rd_kafka_conf_set_rebalance_cb(conf, kafka_on_rebalance);
    /* The library's own lines would break the host's log format. */
    if (transport_option(endpoint, "debug") == NULL)
        rd_kafka_conf_set_log_cb(conf, NULL);
    if (configure(conf, endpoint, diag) == STATUS_OK)
        kafka->client = rd_kafka_new(consumer ? RD_KAFKA_CONSUMER
                                              : RD_KAFKA_PRODUCER,
                                     conf, kafka->error, sizeof(kafka->error));
    if (kafka->client == NULL) {
        rd_kafka_conf_destroy(conf);
        return diag_set(diag, STATUS_CONFIG, "%s", kafka->error);
    }
    if (consumer && open_probe(kafka, diag) != STATUS_OK)
        return STATUS_CONFIG;
    kafka->topic = rd_kafka_topic_new(consumer ? kafka->probe : kafka->client,
                                      endpoint->destination, NULL);
    if (kafka->topic == NULL)
        return diag_set(diag, STATUS_CONFIG, "%s",
                        rd_kafka_err2str(rd_kafka_last_error()));
    return STATUS_OK;
}

static void kafka_close(void *session)
{
    struct kafka *kafka = session;

    if (kafka->client == NULL)
        return;
    if (kafka->subscribed)
        kafka_leave_group(kafka);
    if (kafka->topic != NULL)
        rd_kafka_topic_destroy(kafka->topic);
    kafka_drop_list(&kafka->goal);
    if (kafka->probe != NULL)
        rd_kafka_destroy_flags(kafka->probe,
                               RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE);
    rd_kafka_destroy_flags(kafka->client, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE);
}

static const struct transport TRANSPORT = {
    .binding = CLOUDEVENT_RAW,
    .shares_source = true,
    .session_size = sizeof(struct kafka),
    .check = kafka_check,
    .connect = kafka_connect,
    .close = kafka_close,
    .publish = kafka_publish,
    .receive = kafka_receive,
    .acknowledge = kafka_acknowledge,
    .measure = kafka_measure,
};
MODULE_EXPORT(TRANSPORT);
