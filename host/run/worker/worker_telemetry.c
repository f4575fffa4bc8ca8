#include "run/worker/worker_telemetry.h"

#include "base/telemetry/metrics.h"
#include "base/telemetry/tracer.h"
#include "run/worker/worker.h"

void worker_telemetry_open(struct worker_telemetry *own,
                           const struct settings *settings)
{
    const struct log log = {stderr, settings->log_level, settings->log_format,
                            &own->clock, NULL};
    struct diag diag;

    own->clock = (struct clock){.offset_us = settings->clock_offset_us};
    if (shared_memory_open(WORKER_METRICS_FD, metrics_size(), true,
                           &own->memory, &diag) == STATUS_FAILED)
        log_write(&log, LOG_WARN, NULL, "no metrics are recorded: %s",
                  diag.message);
    own->telemetry.metrics = own->memory.at;
    own->telemetry.tracer = tracer_open(&log, own->memory.at);
}

void worker_telemetry_close(struct worker_telemetry *own)
{
    tracer_close(own->telemetry.tracer);
    shared_memory_close(&own->memory);
}
