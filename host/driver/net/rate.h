/*
 * Rate -- spaces the starts of handlers evenly. Its whole state is the
 * earliest time of the next start.
 */
#ifndef HOST_DRIVER_NET_RATE_H
#define HOST_DRIVER_NET_RATE_H

#include "base/clock.h"

/* Starts that were missed within this duration may be made up in one burst. */
#define RATE_BURST_US (CLOCK_SECOND / 20)

/** Returns how many handlers may start now. For each start, the caller adds
 * `interval` to *next_at. */
static inline int64_t rate_allowance(int64_t *next_at, int64_t interval,
                                     int64_t now)
{
    if (*next_at < now - RATE_BURST_US)
        *next_at = interval < RATE_BURST_US ? now - RATE_BURST_US : now;
    if (*next_at >
        now + interval) /* the rate was raised, or the clock set back */
        *next_at = now + interval;
    return *next_at > now ? 0 : (now - *next_at) / interval + 1;
}

#endif
