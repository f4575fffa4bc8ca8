/*
 * Outbox unattended -- reports due messages that the relay does not attempt.
 * The caller skips publishers that are paused or unavailable.
 */
#ifndef HOST_FEATURE_OUTBOX_OUTBOX_UNATTENDED_H
#define HOST_FEATURE_OUTBOX_OUTBOX_UNATTENDED_H

#include "app/status/status_part.h"
#include "feature/outbox/outbox_list.h"

/** For the publisher's rows of OUTBOX, and its delayed messages. */
void outbox_unattended_check(const struct status_reading *reading,
                             const struct publisher *publisher,
                             const struct outbox_pending *backlog);

/** For another program's outbox. It may keep no trace of sent messages, so a
 * live worker with one of its leases counts as an attempt. */
void outbox_unattended_check_foreign(const struct status_reading *reading,
                                     const struct foreign_outbox *declared,
                                     const struct outbox_pending *backlog);

#endif
