/*
 * Host rollback -- deploys the running scripts when app/deploy/apply/rollback.h
 * says so. After a refusal, the host keeps running and tries again.
 */
#ifndef HOST_RUN_HOST_HOST_ROLLBACK_H
#define HOST_RUN_HOST_HOST_ROLLBACK_H

#include "app/deploy/apply/rollback.h"

struct host;

struct host_rollback {
    struct rollback state;
    int64_t poll_at, retry_at; /* monotonic */
    /* The last heartbeat that was seen since unsupervised_hosts_add, or 0. */
    int64_t beat_at;
    struct diag refusal; /* of the last try; its status is OK otherwise */
};

/** Call it before the host takes leases. A start that yields waits here, for a
 * limited time, until the newer hosts can be stopped safely. */
enum status host_rollback_open(struct host *host, struct diag *diag) MUST_CHECK;

/** It may replace the host's consumers. */
enum status host_rollback_step(struct host *host, struct diag *diag) MUST_CHECK;

/** Restarts the wait, because the database was unreachable. */
void host_rollback_interrupt(struct host *host);

/** Why a consumer without hosts is still stopped, or NULL if no rollback is
 * requested or will follow by itself. */
const char *host_rollback_reason(const struct host *host);

#endif
