/*
 * Tracer settings -- the OTEL_* environment variables.
 */
#ifndef HOST_BASE_TELEMETRY_TRACER_SETTINGS_H
#define HOST_BASE_TELEMETRY_TRACER_SETTINGS_H

#include "base/attribute.h"
#include "base/buffer.h"

#include <curl/curl.h>

struct tracer_settings {
    struct buffer url;      /* empty: tracing is off */
    struct buffer resource; /* a JSON array of attributes */
    struct curl_slist *headers;
    const char *ca, *certificate, *key; /* may be NULL */
    double timeout_ms, delay_ms, queue_size, ratio;
    bool follows_parent;
};

/** Reads the settings. A CONFIG error names the variable, but never shows its
 * value. Call tracer_settings_free even after a failure. */
enum status tracer_settings_read(struct tracer_settings *settings,
                                 struct diag *diag) MUST_CHECK NONNULL(1, 2);
void tracer_settings_free(struct tracer_settings *settings) NONNULL(1);

#endif
