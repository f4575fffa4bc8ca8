/*
 * Telemetry -- where a process records its metrics and spans.
 */
#ifndef HOST_BASE_TELEMETRY_TELEMETRY_H
#define HOST_BASE_TELEMETRY_TELEMETRY_H

/** Both pointers are borrowed and thread-safe. If one is NULL, that kind of
 * telemetry is not recorded. */
struct telemetry {
    struct metrics *metrics; /* base/telemetry/metrics.h */
    struct tracer *tracer;   /* base/telemetry/tracer.h */
};

#endif
