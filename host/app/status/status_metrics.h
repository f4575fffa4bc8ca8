/*
 * Status metrics -- a status report as Prometheus metrics.
 */
#ifndef HOST_APP_STATUS_STATUS_METRICS_H
#define HOST_APP_STATUS_STATUS_METRICS_H

#include "app/status/status.h"
#include "base/telemetry/exposition.h"

/** `script` supplies the idle publishers, which the report leaves out. */
void status_metrics_write(const struct status_report *report,
                          const struct script *script, struct exposition *e);

#endif
