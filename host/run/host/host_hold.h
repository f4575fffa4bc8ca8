/*
 * Host hold -- prepares a worker for another release. It stops the consumers
 * that the release changes, and starts no new calls, so that the switch
 * interrupts no call and discards no progress. All other work continues.
 */
#ifndef HOST_RUN_HOST_HOST_HOLD_H
#define HOST_RUN_HOST_HOST_HOLD_H

#include "base/status.h"

#include <stdbool.h>
#include <stdint.h>

struct host;
struct host_consumer;
struct script;

struct host_hold {
    bool calls;        /* tasks start no work that may make a call */
    int64_t switch_by; /* monotonic; 0 until the release is outdated */
};

/** Call it repeatedly while the offer lasts. Clears *drained while a call is in
 * flight, or partitions are being levelled. */
enum status host_hold(struct host *host, const struct script *next,
                      bool *drained, struct diag *diag) MUST_CHECK;

/** Call it repeatedly once `next` is the current release. Returns true while
 * the worker must still wait for a call, but for http.timeout at most. */
bool host_hold_delays_switch(struct host *host, const struct script *next);

void host_hold_end(struct host *host);

/** Whether the consumer must take no step in this round. */
bool host_holds(const struct host_consumer *hosted);

#endif
