/*
 * Status of the outbox -- the backlog, pause and outage of each publisher.
 */
#ifndef HOST_FEATURE_OUTBOX_STATUS_OUTBOX_H
#define HOST_FEATURE_OUTBOX_STATUS_OUTBOX_H

#include "app/status/status_part.h"
#include "feature/outbox/outbox_list.h"

struct status_outbox {
    struct status_report *report;   /* only during the read */
    struct outbox_pending *pending; /* by publisher */
    size_t count;
};

extern const struct status_part status_outbox_part;

#endif
