/*
 * Host lease -- runs the coordinator (engine/partition/coordinator.h) between
 * batches: heartbeats, polls, handovers and takeovers. Private to run/host.
 */
#ifndef HOST_RUN_HOST_HOST_LEASE_H
#define HOST_RUN_HOST_HOST_LEASE_H

#include "engine/partition/coordinator.h"

struct host;

struct host_lease {
    struct coordinator coordinator;
    struct coordinator_consumer *consumers; /* then those of tasks */
    bool waits_logged;
};

/** Registers the instance and takes free partitions. The consumers must be
 * registered. */
enum status host_lease_open(struct host *host, struct diag *diag) MUST_CHECK;
/** Releases all leases. If that fails, they expire. */
enum status host_lease_close(struct host *host, struct diag *diag);
void host_lease_free(struct host *host);

/** Call it before the first step and whenever the consumers were replaced.
 * Their leases are known after the next step. */
void host_lease_consumers(struct host *host);
/** Adds the leases of a task, in response to HOST_LISTS_LEASES. */
void host_lease_add(struct host *host, const struct coordinator_consumer *own);

/** Sends a heartbeat and polls, if due. Consumers whose leases changed must
 * then be reloaded. */
enum status host_lease_step(struct host *host, struct diag *diag) MUST_CHECK;
/** Makes the next step poll, after a lease or the connection was lost. */
void host_lease_poll_soon(struct host *host);
/** Microseconds until the next step is due. */
int64_t host_lease_left(const struct host *host);

/** Whether the other instances have applied their partitions up to the mark. A
 * partition without an owner counts as unfinished. */
enum status host_lease_others_done(struct host *host, bool *done,
                                   struct diag *diag) MUST_CHECK;

#endif
