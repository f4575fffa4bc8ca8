/*
 * Worker telemetry -- the metrics and the tracer of a supervised process.
 */
#ifndef HOST_RUN_WORKER_WORKER_TELEMETRY_H
#define HOST_RUN_WORKER_WORKER_TELEMETRY_H

#include "app/config/settings.h"
#include "app/ipc/shared_memory.h"
#include "base/telemetry/telemetry.h"

struct worker_telemetry {
    struct telemetry telemetry;
    struct shared_memory memory;
    struct clock clock;
};

/** There are no metrics if the host has no HTTP server. */
void worker_telemetry_open(struct worker_telemetry *own,
                           const struct settings *settings);
void worker_telemetry_close(struct worker_telemetry *own);

#endif
