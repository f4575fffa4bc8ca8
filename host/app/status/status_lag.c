#include "app/status/status_lag.h"

#include "app/key_progress.h"
#include "base/sizes.h"
#include "store/topic/event_census.h"

/* An estimate from fewer matches than this is too rough, so the messages are
 * read instead. */
#define SAMPLED_MIN 30

/* Limits of the search that refines an estimate. */
#define SEARCH_PAGES 12

struct known_time {
    int64_t position, occurred_at;
};

struct status_lag_topic {
    struct topic *topic;
    struct event_census *census;
    struct known_time *times; /* consumers often share their oldest message */
    size_t ntimes;
};

static struct status_lag_topic *topic_of(struct application *app,
                                         const struct status_lag *lag)
{
    struct status_lag_counts *counts = lag->counts;
    struct topic *topic = topics_find(&app->topics, lag->declaration->source);

    for (size_t i = 0; i < counts->ntopics; i++)
        if (counts->topics[i].topic == topic)
            return &counts->topics[i];
    counts->topics = arena_grow(&counts->arena, counts->topics, counts->ntopics,
                                sizeof(*counts->topics));
    counts->topics[counts->ntopics] = (struct status_lag_topic){
        .topic = topic, .census = event_census_new(topic, app->db)};
    return &counts->topics[counts->ntopics++];
}

/* A consumer with a key function reads every partition of the topic, so its
 * lowest checkpoint applies to all of them. */
static struct event_front front_of(const struct status_lag *lag,
                                   const struct status_source *source)
{
    if (source == NULL)
        return (struct event_front){.rest = lag->upto};
    return (struct event_front){
        .positions = source->positions,
        .count = lag->declaration->own_key ? 0 : source->npositions,
        .rest = source->position,
    };
}

enum status status_lag_raise(struct application *app,
                             const struct declaration *d,
                             struct status_consumer *consumer,
                             struct diag *diag)
{
    struct status_source *source = consumer->sources;
    enum status status;

    if (d == NULL || !d->stable_key || app->script == NULL ||
        consumer->change.part[FINGERPRINT_KEY] ||
        source->npositions != (size_t)app->settings->partitions)
        return STATUS_OK;
    status = key_progress_raise(app, d, source->positions, diag);
    source->position = INT64_MAX;
    for (size_t p = 0; p < source->npositions; p++)
        if (source->positions[p] < source->position)
            source->position = source->positions[p];
    return status;
}

void status_lag_expect(struct application *app, const struct status_lag *lag)
{
    const struct event_front from = front_of(lag, lag->from);
    const struct event_front to = front_of(lag, lag->to);
    struct event_census *census = topic_of(app, lag)->census;

    event_census_expect(census, &from);
    event_census_expect(census, &to);
}

/* Samples miss the oldest message, and may miss rare messages altogether. This
 * search finds the oldest, and replaces the estimate if it reaches the end. */
static enum status search(struct application *app, struct status_lag *lag,
                          const struct event_filter *filter,
                          struct event_tally *tally, struct diag *diag)
{
    const struct event_front from = front_of(lag, lag->from);
    const bool rare = tally->sampled < SAMPLED_MIN;
    struct event_range range = {from.rest, lag->upto, rare ? 1000 : 100,
                                SIZE(LAG_SEARCH_BYTES)};
    struct event_page page = {.fits = range.limit};
    int64_t count = 0;
    enum status status = STATUS_OK;

    for (int n = 0; status == STATUS_OK && n < SEARCH_PAGES &&
                    range.after < range.upto && (rare || count == 0);
         n++) {
        status = event_page_read(topic_of(app, lag)->topic, app->db, filter,
                                 &range, &page, diag);
        for (size_t i = 0; status == STATUS_OK && i < page.count; i++) {
            const struct message *m = &page.messages[i];

            if (m->position > event_front_at(&from, m->partition) &&
                count++ == 0)
                tally->first = m->position;
        }
        range.after = page.through;
    }
    event_page_free(&page);
    tally->estimated = range.after < range.upto;
    if (!tally->estimated || count > tally->count)
        tally->count = count;
    /* Alerts must not miss a lag, so an estimate of zero counts the next unread
     * message. */
    if (tally->estimated && count == 0) {
        tally->first = range.after + 1;
        tally->count += tally->count == 0;
    }
    return status;
}

static enum status read_age(struct application *app, struct status_lag *lag,
                            struct diag *diag)
{
    struct status_lag_topic *t = topic_of(app, lag);
    const struct event_filter all = {.ntypes = 0};
    const struct event_range range = {lag->oldest - 1, lag->upto, 1, 1};
    size_t i = 0;

    while (i < t->ntimes && t->times[i].position != lag->oldest)
        i++;
    if (i == t->ntimes) {
        struct event_page page = {.count = 0};
        enum status status = event_page_read(t->topic, app->db, &all, &range,
                                             &page, diag);
        struct known_time time = {lag->oldest, lag->now_us};

        /* A source's rows may have no time. */
        if (status == STATUS_OK && page.count > 0 &&
            page.messages[0].occurred_at != 0)
            time.occurred_at = page.messages[0].occurred_at;
        event_page_free(&page);
        if (status != STATUS_OK)
            return status;
        t->times = arena_grow(&lag->counts->arena, t->times, t->ntimes,
                              sizeof(*t->times));
        t->times[t->ntimes++] = time;
    }
    if (t->times[i].occurred_at < lag->now_us)
        lag->age_us = lag->now_us - t->times[i].occurred_at;
    return STATUS_OK;
}

enum status status_lag_read(struct application *app, struct status_lag *lag,
                            struct diag *diag)
{
    const struct event_filter filter = {
        .types = lag->declaration->stored,
        .ntypes = declaration_filter_count(lag->declaration),
        .aggregates = lag->declaration->aggregates,
        .naggregates = lag->declaration->naggregates,
    };
    const struct event_front from = front_of(lag, lag->from);
    const struct event_front to = front_of(lag, lag->to);
    struct event_tally tally;
    enum status status = event_census_count(topic_of(app, lag)->census, &filter,
                                            &from, &to, &tally, diag);

    if (status == STATUS_OK && tally.estimated && lag->to == NULL)
        status = search(app, lag, &filter, &tally, diag);
    if (status != STATUS_OK)
        return status;
    lag->messages = tally.count < STATUS_LAG_LIMIT ? tally.count
                                                   : STATUS_LAG_LIMIT;
    lag->estimated = tally.estimated;
    lag->oldest = lag->to == NULL ? tally.first : 0;
    lag->age_us = 0;
    return lag->oldest > 0 ? read_age(app, lag, diag) : STATUS_OK;
}

void status_lag_counts_free(struct status_lag_counts *counts)
{
    for (size_t i = 0; i < counts->ntopics; i++)
        event_census_free(counts->topics[i].census);
    arena_free(&counts->arena);
}
