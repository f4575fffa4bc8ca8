/*
 * Emit attempts -- the limit on crashes while a host emits the event of a
 * schedule or a job request. A synchronous listener can kill its worker, so the
 * host commits a count of attempts before it runs one, and takes the attempt
 * back if it survives.
 */
#ifndef HOST_FEATURE_JOBS_EMIT_ATTEMPTS_H
#define HOST_FEATURE_JOBS_EMIT_ATTEMPTS_H

#include "base/clock.h"

#define EMIT_ATTEMPTS_MAX 5
/** Other hosts wait this long after a count. The time only has to last until
 * the next transaction has locked the row. */
#define EMIT_ATTEMPTS_CLAIM_US (2 * CLOCK_SECOND)
#define EMIT_ATTEMPTS_REASON                                                   \
    "crash: the worker died or lost its connection in every attempt; check "   \
    "the synchronous listeners"

#endif
