/*
 * Tracer -- a bounded queue of spans, and the thread that sends them to an
 * OTLP/HTTP collector. Callers never wait for the collector.
 */
#ifndef HOST_BASE_TELEMETRY_TRACER_H
#define HOST_BASE_TELEMETRY_TRACER_H

#include "base/attribute.h"
#include "base/log.h"

struct metrics;
struct tracer;

enum tracer_parent { TRACER_ROOT, TRACER_SAMPLED, TRACER_UNSAMPLED };

/** Returns NULL if tracing is off. Invalid settings are only logged, because
 * the OTEL_* variables may be meant for another program. `metrics` may be
 * NULL. */
struct tracer *tracer_open(const struct log *log,
                           NULLABLE struct metrics *metrics) NONNULL(1);
/** Closes the tracer, spending about two seconds at most on sending the
 * remaining spans. NULL is allowed. */
void tracer_close(NULLABLE struct tracer *tracer);

/** Whether to sample a trace. `draw` is the trace's random number, from 0 to
 * below 1. */
bool tracer_samples(const struct tracer *tracer, enum tracer_parent parent,
                    double draw) NONNULL(1);
/** Copies the JSON of one span, or drops it if the queue is full. */
void tracer_queue(struct tracer *tracer, struct text span) NONNULL(1);

#endif
