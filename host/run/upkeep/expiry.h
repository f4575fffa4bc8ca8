/*
 * Expiry -- deletes rows that have reached their maximum age, such as command
 * results, in small batches. A table in expiry.c lists the kinds. It also
 * deletes unused stack traces. Captured events are handled by
 * run/upkeep/retainer.h.
 */
#ifndef HOST_RUN_UPKEEP_EXPIRY_H
#define HOST_RUN_UPKEEP_EXPIRY_H

#include "app/application.h"
#include "consumer/store/failure_trace.h"

/** Zero-initialize. */
struct expiry {
    bool polled; /* has run at least once */
    bool more;   /* more than one batch was due for deletion */
    int64_t polled_at;
    int64_t sweep_at; /* when the stack traces are checked next */
    bool sweeps;      /* a check is running */
    struct trace_sweep sweep;
};

/**
 * Whether a step is due at `now`, on any monotonic clock. The interval is
 * longer while `busy`.
 */
bool expiry_is_due(const struct expiry *expiry, int64_t now, bool busy);

/** Deletes one batch of each kind of expired row. */
enum status expiry_step(struct expiry *expiry, struct application *app,
                        int64_t now, struct diag *diag) MUST_CHECK;

#endif
