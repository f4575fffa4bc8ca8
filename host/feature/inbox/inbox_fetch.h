/*
 * Inbox fetch -- the part of a reader that runs on its thread: it acknowledges
 * the last batch, receives the next one, and measures the lag.
 */
#ifndef HOST_FEATURE_INBOX_INBOX_FETCH_H
#define HOST_FEATURE_INBOX_INBOX_FETCH_H

#include "driver/net/connector.h"

#include <stdatomic.h>

/** Owned by the thread while it is busy, except for the atomic fields. */
struct inbox_fetch {
    struct connector *connector;
    struct arena arena;
    struct connector_batch batch;
    bool paused; /* only measure */
    bool drained;
    int64_t lag; /* -1: unknown */
    int64_t measured_at;
    /* The lag that the owner last stored, and when; the time is 0 if never. */
    int64_t reported_lag, reported_at;
    enum status status;
    struct diag diag;
    atomic_bool stop;
    _Atomic int64_t read_through;
};

/** The job for the thread. It returns only when the owner has a result to
 * handle, so that a quiet source rarely wakes the host. */
void inbox_fetch_run(void *fetch);

/** Whether the lag should be stored now. */
bool inbox_fetch_lag_is_due(const struct inbox_fetch *fetch);

#endif
