/*
 * Measure -- the metrics and the span of an HTTP request.
 */
#ifndef HOST_FRONT_HTTP_MEASURE_H
#define HOST_FRONT_HTTP_MEASURE_H

#include "base/telemetry/span.h"
#include "front/http/routes.h"

/** Begins the span of an authorized request. If the span is recorded, it
 * replaces the request's traceparent header, so routes pass that header on
 * whether or not tracing is on. */
void admin_measure_begin(const struct telemetry *telemetry,
                         struct admin_request *request, struct span *span);
/** Records the metrics and ends the span. Call it for every request. */
void admin_measure_end(const struct telemetry *telemetry,
                       const struct admin_request *request, struct span *span);

/** Logs a completed request. */
void admin_measure_log(const struct log *log,
                       const struct admin_request *request);

#endif
