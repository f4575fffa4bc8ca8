/*
 * Host meter -- measures where the time of a running host's consumers goes, and
 * passes the results to the metrics, the log and app/activity.h.
 */
#ifndef HOST_RUN_HOST_HOST_METER_H
#define HOST_RUN_HOST_HOST_METER_H

#include "base/telemetry/meter.h"

struct host;
struct host_consumer;

/** Starts measuring, until the host is freed. Before that call, the other
 * functions do nothing. */
void host_meter_open(struct host *host);
void host_meter_free(struct host *host);

/** Finds or adds an account, which survives reloads. NULL if not open. */
struct meter_account *
host_meter_account(struct host *host, const char *consumer, const char *source);

/* These two enclose a consumer's step. `ok`: the step had no error. */
void host_meter_begin(struct host *host, struct host_consumer *hosted);
void host_meter_end(struct host *host, struct host_consumer *hosted, bool ok);

/** Reports the measurements. It uses the database only if `may_save`. */
void host_meter_refresh(struct host *host, bool may_save);

#endif
