/*
 * Status metrics -- a status report as Prometheus metrics.
 */
#ifndef HOST_OPS_STATUS_STATUS_METRICS_H
#define HOST_OPS_STATUS_STATUS_METRICS_H

#include "ops/status/status.h"
#include "telemetry/exposition.h"

/** `script` supplies the idle publishers, which the report leaves out. */
void status_metrics_write(const struct status_report *report,
                          const struct script *script, struct exposition *e);

#endif
