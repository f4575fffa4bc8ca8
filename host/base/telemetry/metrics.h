/*
 * Metrics -- the counters and histograms of a host, in memory that all of its
 * processes share. Updates take no lock, so a killed process blocks no other.
 */
#ifndef HOST_BASE_TELEMETRY_METRICS_H
#define HOST_BASE_TELEMETRY_METRICS_H

#include "base/attribute.h"

#include <stddef.h>
#include <stdint.h>

#define METRICS_SERIES_MAX 4096
#define METRICS_BUCKETS    14

struct exposition;
struct metrics; /* metrics_size() bytes, initially zero */

/** The metrics. Their names and labels are in metrics.c. */
enum metric {
    METRIC_EVENTS_HANDLED,
    METRIC_HANDLER_DURATION,
    METRIC_HANDLER_FAILURES,
    METRIC_HANDLER_RETRIES,
    METRIC_HANDLER_EFFECTS,
    METRIC_CONSUMER_TIME, /* in microseconds */
    METRIC_CONSUMER_ROUND_TRIPS,
    METRIC_CONSUMER_CONFLICTS,
    METRIC_OUTBOX_ATTEMPTS,
    METRIC_OUTBOX_DURATION,
    METRIC_HTTP_REQUESTS,
    METRIC_HTTP_DURATION,
    METRIC_NOTES,
    METRIC_RELOADS,
    METRIC_WORKER_RESTARTS,
    METRIC_SPANS,
    METRIC_COUNT
};

/** Collects durations in local memory, so that a batch updates shared memory
 * only once. */
struct metrics_histogram {
    int64_t sum_us;
    int64_t buckets[METRICS_BUCKETS];
};

size_t metrics_size(void);
void metrics_observe(struct metrics_histogram *histogram, int64_t us)
    NONNULL(1);

/* Adds `amount` to a metric. `metrics` may be NULL. `name` and `detail` are the
 * values of the metric's first and second label, or "". */
void metrics_add(NULLABLE struct metrics *metrics, enum metric metric,
                 const char *name, const char *detail, int64_t amount)
    NONNULL(3, 4);
void metrics_merge(NULLABLE struct metrics *metrics, enum metric metric,
                   const char *name, const struct metrics_histogram *histogram)
    NONNULL(3, 4);
void metrics_time(NULLABLE struct metrics *metrics, enum metric metric,
                  const char *name, int64_t us) NONNULL(3);

typedef void (*metrics_visit_fn)(void *arg, const char *name,
                                 const char *detail, int64_t value);
/** Visits every series of a counter, in no particular order. */
void metrics_each(NULLABLE const struct metrics *metrics, enum metric metric,
                  metrics_visit_fn visit, NULLABLE void *arg) NONNULL(3);

void metrics_expose(NULLABLE const struct metrics *metrics,
                    struct exposition *e) NONNULL(2);

#endif
