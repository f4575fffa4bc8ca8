#include "base/telemetry/span.h"

#include "base/telemetry/otlp.h"
#include "base/telemetry/tracer.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>

bool span_begin(struct span *span, struct tracer *tracer, enum span_kind kind,
                struct text parent)
{
    char *trace = span->traceparent + TRACEPARENT_TRACE;
    enum tracer_parent from = TRACER_ROOT;
    uint64_t ids[3];

    *span = (struct span){.tracer = NULL};
    if (tracer == NULL)
        return false;
    randombytes_buf(ids, sizeof(ids));
    snprintf(span->traceparent, sizeof(span->traceparent),
             "00-%016" PRIx64 "%016" PRIx64 "-%016" PRIx64 "-01", ids[0] | 1,
             ids[1], ids[2] | 1);
    if (traceparent_valid(parent)) {
        memcpy(trace, parent.data + TRACEPARENT_TRACE, 32);
        from = strchr("13579bdf", parent.data[TRACEPARENT_FLAGS + 1]) != NULL
                   ? TRACER_SAMPLED
                   : TRACER_UNSAMPLED;
    }
    /* Sample by the last 52 bits of the trace id, so that all processes make
     * the same decision. */
    if (!tracer_samples(tracer, from,
                        (double)strtoull(trace + 19, NULL, 16) / 0x1p52))
        return false;
    span->tracer = tracer;
    span->began_at = clock_monotonic();
    buffer_printf(&span->json,
                  "{\"traceId\":\"%.32s\",\"spanId\":\"%.16s\",\"kind\":%d,",
                  trace, span->traceparent + TRACEPARENT_SPAN, (int)kind);
    if (from != TRACER_ROOT)
        buffer_printf(&span->json, "\"parentSpanId\":\"%.16s\",",
                      parent.data + TRACEPARENT_SPAN);
    if (from != TRACER_ROOT && kind == SPAN_CONSUMER)
        buffer_printf(
            &span->json,
            "\"links\":[{\"traceId\":\"%.32s\",\"spanId\":\"%.16s\"}],", trace,
            parent.data + TRACEPARENT_SPAN);
    buffer_append_string(&span->json, "\"attributes\":[");
    return true;
}

bool span_continue(struct span *span, struct tracer *tracer,
                   enum span_kind kind, struct text parent)
{
    return span_begin(span, traceparent_valid(parent) ? tracer : NULL, kind,
                      parent);
}

void span_text(struct span *span, const char *key, struct text value)
{
    if (value.data != NULL)
        otlp_text_attribute(&span->json, key, value);
}

void span_integer(struct span *span, const char *key, int64_t value)
{
    otlp_integer_attribute(&span->json, key, value);
}

void span_message(struct span *span, const struct span_message *message)
{
    const char *address = message->address != NULL ? message->address
                                                   : "moontide";

    if (strncmp(address, "amqp:", 5) == 0)
        address = "rabbitmq";
    span_text(span, "messaging.system",
              (struct text){address, strcspn(address, ":")});
    span_text(span, "messaging.operation.type", text_of(message->operation));
    span_text(span, "messaging.operation.name", text_of(message->operation));
    span_text(span, "messaging.destination.name",
              text_of(message->destination));
    span_text(span, "messaging.message.id", message->id);
    span_text(span, "moontide.event.type", message->type);
}

void span_end(struct span *span, const char *operation, const char *target,
              const char *error)
{
    struct buffer name = BUFFER_EMPTY, *out = &span->json;
    int64_t now = clock_now(NULL);

    buffer_printf(out,
                  "],\"startTimeUnixNano\":\"%" PRId64
                  "000\",\"endTimeUnixNano\":\"%" PRId64 "000\",\"name\":",
                  now - (clock_monotonic() - span->began_at), now);
    buffer_printf(&name, "%s %s", operation, target);
    otlp_string(out, buffer_text(&name));
    if (error != NULL) {
        buffer_append_string(out, ",\"status\":{\"code\":2,\"message\":");
        otlp_string(out, text_of(error));
        buffer_append_char(out, '}');
    }
    buffer_append_char(out, '}');
    tracer_queue(span->tracer, buffer_text(out));
    span->tracer = NULL;
    buffer_free(&name);
    buffer_free(out);
}
