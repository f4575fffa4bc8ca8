#include "app/status/status_backlog.h"

#include "app/status/status_consumer.h"
#include "app/status/status_lag.h"
#include "app/status/status_lock.h"
#include "app/status/status_table_source.h"
#include "store/topic/high_water_mark.h"

/* Fills the input of a source's lag. Returns the source's topic, or NULL if the
 * consumer is undeclared or the topic is empty. */
static const struct status_topic *
prepare_lag(const struct status_reading *reading,
            const struct status_consumer *consumer, size_t index,
            struct status_lag *lag)
{
    const struct declaration *declaration = status_consumer_declaration(
        reading->request, consumer);
    const struct status_topic *topic;

    if (declaration == NULL)
        return NULL;
    lag->declaration = declaration_source(declaration, index);
    topic = status_topic_find(
        reading->report,
        high_water_mark_of(reading->app->db, lag->declaration->source));
    lag->from = &consumer->sources[index];
    lag->upto = topic != NULL ? topic->end : 0;
    lag->now_us = reading->now_us;
    return topic;
}

static void expect_lags(const struct status_reading *reading,
                        struct status_lag_counts *counts)
{
    for (size_t i = 0; i < reading->report->nconsumers; i++) {
        const struct status_consumer *consumer = &reading->report->consumers[i];
        struct status_lag lag = {.counts = counts};

        for (size_t s = 0; s < consumer->nsources; s++)
            if (prepare_lag(reading, consumer, s, &lag) != NULL)
                status_lag_expect(reading->app, &lag);
    }
}

static bool is_readable(const struct status_topic *topic)
{
    return topic->error == NULL && !topic->locked;
}

/* A lock or a source's failure only makes the topic unreadable. */
static enum status count_lag(const struct status_reading *reading,
                             const struct status_topic *topic,
                             struct status_lag *lag, struct diag *diag)
{
    struct status_report *report = reading->report;
    enum status status;

    if (!is_readable(topic))
        return STATUS_OK;
    status = status_lag_read(reading->app, lag, diag);
    if (status_lock_met(reading, &status, diag)) {
        report->topics[topic - report->topics].locked = true;
    } else if (status != STATUS_OK && topic->rule != NULL) {
        status_table_source_fail(report, topic->name, diag);
        return STATUS_OK;
    }
    return status;
}

static enum status read_lag(const struct status_reading *reading,
                            struct status_lag_counts *counts,
                            struct status_consumer *consumer, size_t index,
                            struct diag *diag)
{
    struct status_source *source = &consumer->sources[index];
    struct status_lag lag = {.counts = counts};
    const struct status_topic *topic = prepare_lag(reading, consumer, index,
                                                   &lag);
    enum status status;

    consumer->position += source->position;
    consumer->replay_through += source->replay_through;
    if (lag.declaration == NULL || consumer->unraised ||
        (reading->report->unread & UNREAD_TOPICS) != 0)
        return STATUS_OK;
    source->lag = 0;
    if (index == 0)
        consumer->lag = 0;
    if (topic == NULL)
        return STATUS_OK;
    status = count_lag(reading, topic, &lag, diag);
    if (!is_readable(topic) || consumer->lag == STATUS_UNKNOWN) {
        source->lag = is_readable(topic) ? lag.messages : STATUS_UNKNOWN;
        consumer->lag = STATUS_UNKNOWN;
        return status;
    }
    source->lag = lag.messages;
    consumer->lag += lag.messages;
    consumer->lag_estimated = consumer->lag_estimated || lag.estimated;
    consumer->lag_position += lag.oldest;
    if (lag.age_us > consumer->lag_us)
        consumer->lag_us = lag.age_us;
    return status;
}

enum status status_backlog_read(const struct status_reading *reading,
                                struct diag *diag)
{
    struct status_report *report = reading->report;
    struct status_lag_counts counts = {.arena = ARENA_EMPTY};
    enum status status = STATUS_OK;

    if ((report->unread & UNREAD_PROGRESS) != 0)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < report->nconsumers; i++) {
        struct status_consumer *consumer = &report->consumers[i];

        if (consumer->registered)
            status = status_lag_raise(
                reading->app,
                status_consumer_declaration(reading->request, consumer),
                consumer, diag);
        consumer->unraised = status_lock_met(reading, &status, diag);
    }
    expect_lags(reading, &counts);
    for (size_t i = 0; status == STATUS_OK && i < report->nconsumers; i++)
        for (size_t s = 0;
             status == STATUS_OK && s < report->consumers[i].nsources; s++)
            status = read_lag(reading, &counts, &report->consumers[i], s, diag);
    status_lag_counts_free(&counts);
    return status;
}
