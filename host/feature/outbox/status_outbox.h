/*
 * Status of the outbox -- the backlog, pause and outage of each publisher.
 */
#ifndef HOST_FEATURE_OUTBOX_STATUS_OUTBOX_H
#define HOST_FEATURE_OUTBOX_STATUS_OUTBOX_H

#include "app/status/status.h"

/** Adds other programs' outboxes and the publishers' states to report->pending,
 * and appends problems and notes. Runs outside a transaction, because a foreign
 * table that cannot be read is only a problem to report. */
void status_outbox_add(struct application *app, const struct script *script,
                       struct status_report *report);

#endif
