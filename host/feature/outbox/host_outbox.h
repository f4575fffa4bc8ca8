/*
 * Host outbox -- schedules relays between the batches of consumers, and
 * connects routes to their senders. Private to run/host.
 */
#ifndef HOST_FEATURE_OUTBOX_HOST_OUTBOX_H
#define HOST_FEATURE_OUTBOX_HOST_OUTBOX_H

#include "engine/partition/coordinator.h"
#include "feature/outbox/publishing.h"

struct host;

struct host_outbox {
    struct publishing publishing;
    bool open;
    uint64_t activity; /* changes when messages may have been staged */
    int64_t sent;
    /* Monotonic time of the next poll for delayed messages, and the time at
     * which the first delayed message is due (0 if there is none). */
    int64_t delays_poll_at, delay_due_at;
};

/** Opens the lanes of the current scripts unless they are open. */
enum status host_outbox_open(struct host *host, struct diag *diag) MUST_CHECK;

/** Waits up to `timeout_us` for the sends in progress, interrupts the rest,
 * stores the outcomes if it can, and closes the lanes. */
void host_outbox_close(struct host *host, int64_t timeout_us);

/** Fills in the relays' leases, at most one per lane; returns their number. */
size_t host_outbox_leases(struct host *host, struct coordinator_consumer *out);

/** Makes every relay poll in the next step. */
void host_outbox_wake(struct host *host);

enum status host_outbox_step(struct host *host, bool *worked,
                             struct diag *diag) MUST_CHECK;

/** Microseconds until the next step has work; `us` at most. */
int64_t host_outbox_due(const struct host *host, int64_t us);

/** Whether everything that is due was sent. */
bool host_outbox_is_idle(const struct host *host);

/** Call it once the host is idle. Returns BUSY if messages wait for a retry or
 * for a destination. */
enum status host_outbox_report(const struct host *host,
                               struct diag *diag) MUST_CHECK;

#endif
