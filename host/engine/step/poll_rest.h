/*
 * Poll rest -- the pause after a poll that found no due retry or deadline.
 */
#ifndef HOST_ENGINE_STEP_POLL_REST_H
#define HOST_ENGINE_STEP_POLL_REST_H

#include "base/clock.h"

#define POLL_REST_FACTOR 20
#define POLL_REST_MAX_US (5 * CLOCK_SECOND)

/** Keeps empty polls to a small share of the time. It is limited, because a
 * poll may be slow only once, for a lock or a suspended process. */
static inline int64_t poll_rest(int64_t took_us)
{
    const int64_t rest = POLL_REST_FACTOR * took_us;

    return rest < POLL_REST_MAX_US ? rest : POLL_REST_MAX_US;
}

#endif
