/*
 * Exposition -- builds a document in the Prometheus text format, which requires
 * the samples of one metric to be adjacent. They may be added in any order.
 */
#ifndef HOST_BASE_TELEMETRY_EXPOSITION_H
#define HOST_BASE_TELEMETRY_EXPOSITION_H

#include "base/attribute.h"
#include "base/buffer.h"

#include <stdint.h>

#define EXPOSITION_TYPE "text/plain; version=0.0.4; charset=utf-8"

/** Starts as all zeros. The caller must call exposition_finish. */
struct exposition {
    struct exposition_family *families;
    size_t count, current;
    struct buffer labels;
};

/** Selects the metric that the next samples belong to. `name` is a string
 * literal, without the prefix "moontide_". */
void exposition_metric(struct exposition *e, const char *name, const char *type,
                       const char *help) NONNULL(1, 2, 3, 4);

/** Sets the labels of the next samples: names and values in turn, up to the
 * first NULL name. */
void exposition_set_labels(struct exposition *e, const char *const *pairs)
    NONNULL(1, 2);
#define exposition_labels(e, ...)                                              \
    exposition_set_labels(e, (const char *const[]){__VA_ARGS__, NULL})

void exposition_integer(struct exposition *e, const char *suffix, int64_t value)
    NONNULL(1, 2);
/** Adds a sample of value / 1,000,000, such as microseconds as seconds. A
 * negative value is written as 0. */
void exposition_millionths(struct exposition *e, const char *suffix,
                           int64_t value) NONNULL(1, 2);
/** These add a gauge with one value. */
void exposition_gauge(struct exposition *e, const char *name, int64_t value,
                      const char *help) NONNULL(1, 2, 4);
void exposition_fraction(struct exposition *e, const char *name,
                         int64_t millionths, const char *help) NONNULL(1, 2, 4);

/** Appends the document to `out` and frees `e`. */
void exposition_finish(struct exposition *e, struct buffer *out) NONNULL(1, 2);

#endif
