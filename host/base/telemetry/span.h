/*
 * Span -- one timed operation of a trace, encoded as OTLP JSON.
 */
#ifndef HOST_BASE_TELEMETRY_SPAN_H
#define HOST_BASE_TELEMETRY_SPAN_H

#include "base/attribute.h"
#include "base/buffer.h"
#include "base/telemetry/traceparent.h"

struct tracer;

/** The values are those that OTLP defines. */
enum span_kind {
    SPAN_INTERNAL = 1,
    SPAN_SERVER = 2,
    SPAN_PRODUCER = 4,
    SPAN_CONSUMER = 5
};

struct span {
    struct tracer *tracer;                 /* NULL: the span is not recorded */
    char traceparent[TRACEPARENT_LEN + 1]; /* passed to child spans */
    int64_t began_at; /* start time on the monotonic clock */
    struct buffer json;
};

/** Begins a span, in a new trace unless `parent` is valid. Returns false if
 * there is no tracer or the trace is not sampled. Call the other span functions
 * only if it returns true, and then always call span_end. */
bool span_begin(struct span *span, NULLABLE struct tracer *tracer,
                enum span_kind kind, struct text parent) NONNULL(1);
/** Like span_begin, but returns false instead of starting a new trace. */
bool span_continue(struct span *span, NULLABLE struct tracer *tracer,
                   enum span_kind kind, struct text parent) NONNULL(1);

/** Adds an attribute, unless `value` is TEXT_NONE. */
void span_text(struct span *span, const char *key, struct text value)
    NONNULL(1, 2);
void span_integer(struct span *span, const char *key, int64_t value)
    NONNULL(1, 2);

struct span_message {
    const char *operation; /* send, receive or process */
    /** Only the address's scheme is recorded. NULL for an internal message. */
    const char *address;
    const char *destination;
    struct text id, type;
};

/** Adds the attributes of the messaging conventions. */
void span_message(struct span *span, const struct span_message *message)
    NONNULL(1, 2);

/** Queues the span under the name "OPERATION TARGET". `error` may be NULL. */
void span_end(struct span *span, const char *operation, const char *target,
              NULLABLE const char *error) NONNULL(1, 2, 3);

#endif
