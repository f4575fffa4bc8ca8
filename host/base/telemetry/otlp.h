/*
 * OTLP -- values in the JSON encoding of the OpenTelemetry protocol.
 */
#ifndef HOST_BASE_TELEMETRY_OTLP_H
#define HOST_BASE_TELEMETRY_OTLP_H

#include "base/attribute.h"
#include "base/buffer.h"

#include <stdint.h>

/** Maximum length of a text value, which bounds the size of a span. Longer text
 * is truncated and ends with "...". */
#define OTLP_TEXT_MAX 1024

/** Appends `value`, which need not be valid UTF-8, as a JSON string. */
void otlp_string(struct buffer *out, struct text value) NONNULL(1);

/* Both functions append an attribute to the open JSON array at the end of
 * `out`. */
void otlp_text_attribute(struct buffer *out, const char *key, struct text value)
    NONNULL(1, 2);
void otlp_integer_attribute(struct buffer *out, const char *key, int64_t value)
    NONNULL(1, 2);

/** Returns the number of spans that a successful export response reports as
 * rejected. Appends the collector's explanation to `message`. `response` need
 * not be valid JSON. */
int64_t otlp_rejected_spans(struct text response, struct buffer *message)
    NONNULL(2);

#endif
