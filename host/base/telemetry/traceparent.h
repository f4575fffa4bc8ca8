/*
 * Traceparent -- the W3C trace context, as text and in an event's metadata.
 */
#ifndef HOST_BASE_TELEMETRY_TRACEPARENT_H
#define HOST_BASE_TELEMETRY_TRACEPARENT_H

#include "base/arena.h"
#include "base/attribute.h"
#include "base/buffer.h"

#include <stdint.h>

/* The length of "00-TRACE-SPAN-FLAGS", and the offsets of its fields. */
#define TRACEPARENT_LEN   55
#define TRACEPARENT_TRACE 3
#define TRACEPARENT_SPAN  36
#define TRACEPARENT_FLAGS 53
/* Later versions may append fields. The outbox stores 255 characters. */
#define TRACEPARENT_SIZE 256

bool traceparent_valid(struct text value);

/** The valid traceparent within `metadata`, or TEXT_NONE. The result is in
 * `out`. */
struct text traceparent_get(struct text metadata, char out[TRACEPARENT_SIZE])
    NONNULL(2);

/** Returns the metadata with its traceparent set to `value`. Returns it
 * unchanged if the metadata or `value` is invalid, or if the result would
 * exceed `limit` bytes. */
struct text traceparent_set(struct text metadata, struct text value,
                            int64_t limit, struct arena *arena) NONNULL(4);

/** Like traceparent_set, but keeps a traceparent that the metadata already
 * has. */
struct text traceparent_default(struct text metadata, struct text value,
                                int64_t limit, struct arena *arena) NONNULL(4);

/** Compares two metadata objects, ignoring the traceparent, which changes with
 * each retry. */
bool traceparent_same_metadata(struct text a, struct text b);

/** Appends a form of the metadata that is equal for two objects if only their
 * traceparents differ. Returns false if the metadata is no object. */
bool traceparent_write_others(struct text metadata, struct buffer *out)
    NONNULL(2);

#endif
