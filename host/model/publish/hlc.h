/*
 * Hybrid logical clock -- stamps of the form physical_ms << 16 | logical. They
 * follow the database's clock, but never repeat or go back. A full logical part
 * carries into the next millisecond.
 */
#ifndef HOST_MODEL_PUBLISH_HLC_H
#define HOST_MODEL_PUBLISH_HLC_H

#include <stdbool.h>
#include <stdint.h>

/** Zero-initialize. */
struct hlc {
    int64_t last;
};

int64_t hlc_next(struct hlc *hlc, int64_t now_us);

/** Makes later stamps exceed a received stamp. Returns false and changes
 * nothing if that stamp is negative, or more than five minutes ahead of both
 * `now_us` and this clock. */
bool hlc_observe(struct hlc *hlc, int64_t stamp, int64_t now_us);

#endif
