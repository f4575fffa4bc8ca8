#include "base/telemetry/metrics.h"

#include "base/hash.h"
#include "base/telemetry/exposition.h"

#include <stdatomic.h>
#include <stdio.h>

static const struct definition {
    const char *name, *type, *label, *detail, *help;
} definitions[METRIC_COUNT] = {
    /* clang-format off */
    [METRIC_EVENTS_HANDLED] = {"events_handled_total", "counter",
        "consumer", NULL, "Messages in committed batches, and retried messages"},
    [METRIC_HANDLER_DURATION] = {"handler_duration_seconds", "histogram",
        "consumer", NULL, "Duration of handler calls"},
    [METRIC_HANDLER_FAILURES] = {"handler_failures_total", "counter",
        "consumer", "class", "Failed attempts to handle a message"},
    [METRIC_HANDLER_RETRIES] = {"handler_retries_total", "counter",
        "consumer", NULL, "Handler calls after a message's first attempt"},
    [METRIC_HANDLER_EFFECTS] = {"handler_effects_total", "counter",
        "consumer", "target", "Events, messages and commands that handlers wrote"},
    [METRIC_CONSUMER_TIME] = {"consumer_seconds_total", "counter",
        "consumer", "phase", "Time in Lua, the database, services, locks and the host"},
    [METRIC_CONSUMER_ROUND_TRIPS] = {"consumer_round_trips_total", "counter",
        "consumer", NULL, "Round trips to the database"},
    [METRIC_CONSUMER_CONFLICTS] = {"consumer_conflicts_total", "counter",
        "consumer", NULL, "Deadlocks, lock timeouts and concurrent changes"},
    [METRIC_OUTBOX_ATTEMPTS] = {"outbox_attempts_total", "counter",
        "publisher", "result", "Attempts to send a message"},
    [METRIC_OUTBOX_DURATION] = {"outbox_send_duration_seconds", "histogram",
        "publisher", NULL, "Time to send a group of messages"},
    [METRIC_HTTP_REQUESTS] = {"http_requests_total", "counter",
        "route", "code", "Answered HTTP requests"},
    [METRIC_HTTP_DURATION] = {"http_request_duration_seconds", "histogram",
        "route", NULL, "Duration of HTTP requests other than streams"},
    [METRIC_NOTES] = {"notes_total", "counter",
        "consumer", "note", "Incidents that stop nothing, such as step timeouts"},
    [METRIC_RELOADS] = {"reload_total", "counter",
        "result", NULL, "Script reloads"},
    [METRIC_WORKER_RESTARTS] = {"worker_restarts_total", "counter",
        NULL, NULL, "Workers that exited and were replaced"},
    [METRIC_SPANS] = {"trace_spans_total", "counter",
        "result", NULL, "Spans that were exported or dropped"},
    /* clang-format on */
};

static const int64_t bounds_us[METRICS_BUCKETS - 1] = {
    10,    50,     250,    1000,    2500,    5000,    10000,
    25000, 100000, 250000, 1000000, 2500000, 10000000};

struct series {
    atomic_bool ready; /* the next three fields are complete */
    unsigned metric;
    char name[1024]; /* room for 255 UTF-8 characters */
    char detail[1056];
    _Atomic int64_t value;
    _Atomic int64_t buckets[METRICS_BUCKETS];
};

/* A hash table of series. The keys have their own array, so that a scan touches
 * no unused memory page. */
struct metrics {
    _Atomic int64_t dropped;
    _Atomic uint64_t keys[METRICS_SERIES_MAX]; /* 0 marks a free slot */
    struct series series[METRICS_SERIES_MAX];
};

size_t metrics_size(void)
{
    return sizeof(struct metrics);
}

static struct series *allocate_series(struct metrics *metrics, uint64_t key)
{
    for (size_t i = 0; i < METRICS_SERIES_MAX; i++) {
        size_t at = (key + i) % METRICS_SERIES_MAX;
        uint64_t found = metrics->keys[at];

        if ((found == 0 &&
             atomic_compare_exchange_strong(&metrics->keys[at], &found, key)) ||
            found == key)
            return &metrics->series[at];
    }
    return NULL;
}

static struct series *find(struct metrics *metrics, enum metric metric,
                           struct text name, struct text detail)
{
    const uint64_t parts[] = {metric, hash_fnv1a64(name), hash_fnv1a64(detail)};
    uint64_t key = hash_fnv1a64(
        (struct text){(const char *)parts, sizeof(parts)});
    struct series *series = NULL;

    if (name.len < sizeof(series->name) && detail.len < sizeof(series->detail))
        series = allocate_series(metrics, key | UINT64_C(1) << 63);
    if (series == NULL) {
        metrics->dropped++;
    } else if (!series->ready) {
        /* The process that allocated the slot may have died, so every process
         * that finds the slot incomplete writes the same bytes to it. */
        series->metric = metric;
        memcpy(series->name, name.data, name.len);
        memcpy(series->detail, detail.data, detail.len);
        series->ready = true;
    }
    return series;
}

void metrics_add(struct metrics *metrics, enum metric metric, const char *name,
                 const char *detail, int64_t amount)
{
    struct series *series;

    if (metrics == NULL)
        return;
    series = find(metrics, metric, text_of(name), text_of(detail));
    if (series != NULL)
        series->value += amount;
}

void metrics_observe(struct metrics_histogram *histogram, int64_t us)
{
    size_t i = 0;

    while (i < METRICS_BUCKETS - 1 && us > bounds_us[i])
        i++;
    histogram->buckets[i]++;
    histogram->sum_us += us;
}

void metrics_merge(struct metrics *metrics, enum metric metric,
                   const char *name, const struct metrics_histogram *histogram)
{
    struct series *series;

    if (metrics == NULL)
        return;
    series = find(metrics, metric, text_of(name), TEXT_LITERAL(""));
    if (series == NULL)
        return;
    series->value += histogram->sum_us;
    for (size_t i = 0; i < METRICS_BUCKETS; i++)
        if (histogram->buckets[i] != 0)
            series->buckets[i] += histogram->buckets[i];
}

void metrics_time(struct metrics *metrics, enum metric metric, const char *name,
                  int64_t us)
{
    struct metrics_histogram one = {.sum_us = 0};

    metrics_observe(&one, us);
    metrics_merge(metrics, metric, name, &one);
}

void metrics_each(const struct metrics *metrics, enum metric metric,
                  metrics_visit_fn visit, void *arg)
{
    for (size_t i = 0; metrics != NULL && i < METRICS_SERIES_MAX; i++) {
        const struct series *series = &metrics->series[i];

        if (metrics->keys[i] != 0 && series->ready && series->metric == metric)
            visit(arg, series->name, series->detail, series->value);
    }
}

static void expose_histogram(const struct series *series, const char *label,
                             struct exposition *e)
{
    int64_t count = 0;

    for (size_t i = 0; i < METRICS_BUCKETS; i++) {
        char bound[32] = "+Inf";

        if (i < METRICS_BUCKETS - 1)
            snprintf(bound, sizeof(bound), "%g", (double)bounds_us[i] / 1e6);
        count += series->buckets[i];
        exposition_labels(e, label, series->name, "le", bound);
        exposition_integer(e, "_bucket", count);
    }
    exposition_labels(e, label, series->name);
    exposition_millionths(e, "_sum", series->value);
    exposition_integer(e, "_count", count);
}

void metrics_expose(const struct metrics *metrics, struct exposition *e)
{
    if (metrics == NULL)
        return;
    for (size_t i = 0; i < METRICS_SERIES_MAX; i++) {
        const struct series *series = &metrics->series[i];
        const struct definition *d;

        if (metrics->keys[i] == 0 || !series->ready ||
            series->metric >= METRIC_COUNT)
            continue;
        d = &definitions[series->metric];
        exposition_metric(e, d->name, d->type, d->help);
        if (strcmp(d->type, "histogram") == 0) {
            expose_histogram(series, d->label, e);
            continue;
        }
        exposition_labels(e, d->label, series->name, d->detail, series->detail);
        if (series->metric == METRIC_CONSUMER_TIME)
            exposition_millionths(e, "", series->value);
        else
            exposition_integer(e, "", series->value);
    }
    exposition_metric(e, "metric_updates_dropped_total", "counter",
                      "Updates that exceeded the limit on series");
    exposition_labels(e, NULL);
    exposition_integer(e, "", metrics->dropped);
}
