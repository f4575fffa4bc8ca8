/*
 * Host outbox -- schedules relays between the batches of consumers, and
 * connects routes to their senders.
 */
#ifndef HOST_FEATURE_OUTBOX_HOST_OUTBOX_H
#define HOST_FEATURE_OUTBOX_HOST_OUTBOX_H

#include "run/host/host_tasks.h"
#include "run/upkeep/cleanup.h"

extern const struct host_task host_outbox_task;
extern const struct cleanup_kind host_outbox_cleanup;

/** Testing kit: the next round opens relays and senders again. */
void host_outbox_reopen(struct host *host);

#endif
