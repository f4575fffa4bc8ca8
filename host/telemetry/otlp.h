/*
 * OTLP -- values in the JSON encoding of the OpenTelemetry protocol.
 */
#ifndef HOST_TELEMETRY_OTLP_H
#define HOST_TELEMETRY_OTLP_H

#include "base/buffer.h"

#include <stdint.h>

/** Longer text ends with "...", which bounds the size of a span. */
#define OTLP_TEXT_MAX 1024

/** Accepts any bytes. */
void otlp_string(struct buffer *out, struct text value);

/* Both append to the open array at the end of `out`. */
void otlp_text_attribute(struct buffer *out, const char *key,
                         struct text value);
void otlp_integer_attribute(struct buffer *out, const char *key, int64_t value);

/** The number of spans that a successful export response reports as rejected.
 * Appends the collector's explanation to `message`. Accepts any bytes. */
int64_t otlp_rejected_spans(struct text response, struct buffer *message);

#endif
