/*
 * Span -- one timed operation of a trace, encoded as OTLP JSON.
 */
#ifndef HOST_TELEMETRY_SPAN_H
#define HOST_TELEMETRY_SPAN_H

#include "base/buffer.h"
#include "telemetry/traceparent.h"

struct tracer;

/** The numbers are OTLP's. */
enum span_kind {
    SPAN_INTERNAL = 1,
    SPAN_SERVER = 2,
    SPAN_PRODUCER = 4,
    SPAN_CONSUMER = 5
};

struct span {
    struct tracer *tracer;                 /* NULL: it is not recording */
    char traceparent[TRACEPARENT_LEN + 1]; /* for its children */
    int64_t began_at;                      /* monotonic */
    struct buffer json;
};

/** Begins a span, in a new trace unless `parent` is valid. Returns false if
 * there is no tracer or the trace is not sampled. Call the other functions only
 * after true, and then always call span_end. */
bool span_begin(struct span *span, struct tracer *tracer, enum span_kind kind,
                struct text parent);
/** The same, but it never starts a trace. */
bool span_continue(struct span *span, struct tracer *tracer,
                   enum span_kind kind, struct text parent);

/** Adds an attribute, unless it is TEXT_NONE. */
void span_text(struct span *span, const char *key, struct text value);
void span_integer(struct span *span, const char *key, int64_t value);

struct span_message {
    const char *operation; /* send, receive or process */
    const char *address;   /* only its scheme is recorded; NULL: internal */
    const char *destination;
    struct text id, type;
};

/** Adds the attributes of the messaging conventions. */
void span_message(struct span *span, const struct span_message *message);

/** Queues the span under the name "OPERATION TARGET". `error` may be NULL. */
void span_end(struct span *span, const char *operation, const char *target,
              const char *error);

#endif
