#include "driver/net/module/kafka.h"

#define ASK_MS 2000
/* A check that the topic still exists is valid for this long. Deleting and
 * recreating a topic takes longer. */
#define CONFIRMED_US (CLOCK_SECOND / 50)

void kafka_drop_list(rd_kafka_topic_partition_list_t **list)
{
    if (*list != NULL)
        rd_kafka_topic_partition_list_destroy(*list);
    *list = NULL;
}

/* `which` is RD_KAFKA_OFFSET_BEGINNING, _END or _STORED. */
static rd_kafka_resp_err_t ask(struct kafka *kafka,
                               rd_kafka_topic_partition_list_t *list,
                               int64_t which, int64_t deadline)
{
    int ms = transport_left_ms(kafka->endpoint, deadline);
    rd_kafka_resp_err_t error;

    if (list->cnt == 0)
        return RD_KAFKA_RESP_ERR_NO_ERROR;
    if (ms == 0)
        return RD_KAFKA_RESP_ERR__TIMED_OUT;
    rd_kafka_poll(kafka->probe, 0);
    for (int i = 0; i < list->cnt; i++)
        list->elems[i].offset = which;
    error = which == RD_KAFKA_OFFSET_STORED
                ? rd_kafka_committed(kafka->probe, list, ms)
                : rd_kafka_offsets_for_times(kafka->probe, list, ms);
    for (int i = 0; !error && i < list->cnt; i++) {
        error = list->elems[i].err;
        if (!error && which != RD_KAFKA_OFFSET_STORED &&
            list->elems[i].offset < 0)
            error = RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE;
    }
    return error;
}

rd_kafka_resp_err_t
kafka_survey(struct kafka *kafka,
             const rd_kafka_topic_partition_list_t *partitions,
             struct kafka_survey *out)
{
    int64_t deadline = clock_monotonic() + ASK_MS * INT64_C(1000);
    rd_kafka_resp_err_t error;

    *out = (struct kafka_survey){
        .low = rd_kafka_topic_partition_list_copy(partitions),
        .high = rd_kafka_topic_partition_list_copy(partitions),
        .committed = rd_kafka_topic_partition_list_copy(partitions),
    };
    error = ask(kafka, out->committed, RD_KAFKA_OFFSET_STORED, deadline);
    if (!error)
        error = ask(kafka, out->low, RD_KAFKA_OFFSET_BEGINNING, deadline);
    if (!error)
        error = ask(kafka, out->high, RD_KAFKA_OFFSET_END, deadline);
    return error;
}

void kafka_survey_free(struct kafka_survey *survey)
{
    kafka_drop_list(&survey->low);
    kafka_drop_list(&survey->high);
    kafka_drop_list(&survey->committed);
}

/* The client continues at its old offsets in a recreated topic. The only sign
 * is that Kafka deleted the group's offsets together with the old topic. */
static void notice_deletion(struct kafka *kafka,
                            const rd_kafka_topic_partition_list_t *committed)
{
    for (int i = 0; i < committed->cnt; i++) {
        const struct kafka_partition *partition = kafka_partition(
            kafka, committed->elems[i].partition);

        if (partition != NULL && partition->has_commit &&
            committed->elems[i].offset < 0)
            kafka->stale = true;
    }
}

enum status kafka_confirm(struct kafka *kafka, struct diag *diag)
{
    rd_kafka_topic_partition_list_t *list;
    rd_kafka_resp_err_t error;

    if (kafka->stale || clock_monotonic() - kafka->confirmed_at < CONFIRMED_US)
        return STATUS_OK;
    list = rd_kafka_topic_partition_list_new(1);
    for (size_t i = 0; i < kafka->partition_count; i++)
        if (kafka->partitions[i].has_commit)
            rd_kafka_topic_partition_list_add(
                list, kafka->endpoint->destination,
                kafka->partitions[i].cursor.partition);
    error = ask(kafka, list, RD_KAFKA_OFFSET_STORED,
                clock_monotonic() + CONNECTOR_CONNECT_US);
    if (!error)
        notice_deletion(kafka, list);
    kafka_drop_list(&list);
    kafka->confirmed_at = clock_monotonic();
    if (error)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "cannot read the group's offsets: %s",
                        rd_kafka_err2str(error));
    return STATUS_OK;
}

/* NULL: the broker did not answer, or has no such topic. */
static rd_kafka_topic_partition_list_t *all_partitions(struct kafka *kafka)
{
    const struct rd_kafka_metadata *metadata;
    rd_kafka_topic_partition_list_t *list = NULL;

    if (rd_kafka_metadata(kafka->probe, 0, kafka->topic, &metadata, ASK_MS))
        return NULL;
    /* Only a new subscription reliably reports that its topic is missing. */
    if (metadata->topic_cnt == 1 && kafka->partition_count > 0 &&
        metadata->topics->err == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART)
        kafka->stale = true;
    if (metadata->topic_cnt == 1 && metadata->topics->partition_cnt > 0) {
        list = rd_kafka_topic_partition_list_new(1);
        rd_kafka_topic_partition_list_add_range(
            list, kafka->endpoint->destination, 0,
            metadata->topics->partition_cnt - 1);
    }
    rd_kafka_metadata_destroy(metadata);
    return list;
}

rd_kafka_resp_err_t kafka_skip_history(struct kafka *kafka, bool *is_new)
{
    rd_kafka_topic_partition_list_t *partitions = all_partitions(kafka);
    struct kafka_survey s;
    rd_kafka_resp_err_t error;

    if (partitions == NULL)
        return RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE;
    error = kafka_survey(kafka, partitions, &s);
    *is_new = !error;
    for (int i = 0; i < partitions->cnt; i++)
        *is_new &= s.committed->elems[i].offset < 0;
    /* Another reader would take its partitions for added ones. */
    for (int i = 0; *is_new && i < partitions->cnt; i++)
        kafka_advance(kafka, i, s.high->elems[i].offset);
    kafka_survey_free(&s);
    kafka_drop_list(&partitions);
    return error;
}

static void count_backlog(struct kafka *kafka, struct kafka_survey *s,
                          struct transport_backlog *backlog)
{
    backlog->lag = 0;
    backlog->reached = true;
    for (int i = 0; i < s->high->cnt; i++) {
        int64_t done = s->committed->elems[i].offset;

        if (done < s->low->elems[i].offset || done > s->high->elems[i].offset)
            done = s->low->elems[i].offset;
        backlog->lag += s->high->elems[i].offset - done;
        if (kafka->goal != NULL && i < kafka->goal->cnt &&
            done < kafka->goal->elems[i].offset)
            backlog->reached = false;
    }
    if (backlog->reached || backlog->lag == 0) {
        kafka_drop_list(&kafka->goal);
        kafka->goal = rd_kafka_topic_partition_list_copy(s->high);
    }
}

/* Ignores errors, because ending the session here would cause a rebalance. The
 * receive call reports outages. */
enum status kafka_measure(void *session, struct transport_backlog *backlog,
                          struct diag *diag)
{
    struct kafka *kafka = session;
    rd_kafka_topic_partition_list_t *partitions = all_partitions(kafka);
    struct kafka_survey survey;

    (void)diag;
    if (partitions == NULL)
        return STATUS_OK;
    if (!kafka_survey(kafka, partitions, &survey)) {
        notice_deletion(kafka, survey.committed);
        count_backlog(kafka, &survey, backlog);
    }
    kafka_survey_free(&survey);
    kafka_drop_list(&partitions);
    return STATUS_OK;
}
