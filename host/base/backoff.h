/*
 * Backoff -- delays between retries. The delay doubles up to a cap, and each is
 * shortened by a random amount of up to half, so that clients do not all retry
 * at once.
 */
#ifndef HOST_BASE_BACKOFF_H
#define HOST_BASE_BACKOFF_H

#include "base/attribute.h"
#include "base/status.h"

#include <stdbool.h>
#include <stdint.h>

struct backoff {
    int64_t first_us;
    int64_t cap_us;
    int64_t next_us; /* the next delay, before jitter */
    uint64_t random;
};

struct backoff backoff_make(int64_t first_us, int64_t cap_us);
/** Returns the next delay in microseconds: between half and all of next_us. */
int64_t backoff_next(struct backoff *backoff) NONNULL(1);
void backoff_reset(struct backoff *backoff) NONNULL(1);

/** Whether a failure with this status may succeed on a later try. */
bool backoff_helps(enum status status);

#endif
