/*
 * Measure -- the metrics and the span of an HTTP request.
 */
#ifndef HOST_ADMIN_MEASURE_H
#define HOST_ADMIN_MEASURE_H

#include "admin/routes.h"
#include "telemetry/span.h"

/** For an authorized request. A recorded span replaces its traceparent header,
 * so routes pass the header on whether or not tracing is on. */
void admin_measure_begin(const struct telemetry *telemetry,
                         struct admin_request *request, struct span *span);
/** For every request. */
void admin_measure_end(const struct telemetry *telemetry,
                       const struct admin_request *request, struct span *span);

#endif
