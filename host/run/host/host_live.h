/*
 * Host live -- serves the consumers that have caught up, before any consumer
 * takes its own step. It reads the new messages of a topic once for all of
 * them, and runs their projections in a shared transaction
 * (engine/step/shared.h).
 */
#ifndef HOST_RUN_HOST_HOST_LIVE_H
#define HOST_RUN_HOST_HOST_LIVE_H

#include "base/status.h"

#include <stdbool.h>
#include <stdint.h>

struct host;
struct host_topic;

/** Zero-initialize. Times are monotonic. */
struct host_live {
    int64_t
        followed_at; /* when a consumer that had caught up last got a message */
    int64_t shared;  /* shared transactions that have committed messages */
    bool busy;       /* the round began soon after such a message */
};

/** Shows a test which optimizations have run since the host was opened. */
struct host_live_counts {
    int64_t shared, pipelined; /* commits */
    int64_t cached_bytes;      /* the current size of the cached states */
};

/** Testing kit: later rounds work like those of a host that runs until it is
 * stopped. */
void host_live_enable(struct host *host);
struct host_live_counts host_live_counts(const struct host *host);

/** Reads a mark that has moved. The same round trip reads the new messages for
 * host_live_step. */
enum status host_live_read_mark(struct host *host, struct host_topic *topic,
                                struct diag *diag) MUST_CHECK;

/** Does nothing unless the host runs until it is stopped. Returns only errors
 * of the connection; the consumers' own steps meet any other error again. */
enum status host_live_step(struct host *host, bool *worked,
                           struct diag *diag) MUST_CHECK;

#endif
