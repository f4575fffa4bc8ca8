/*
 * Status of the declared inboxes.
 */
#ifndef HOST_FEATURE_INBOX_STATUS_INBOX_H
#define HOST_FEATURE_INBOX_STATUS_INBOX_H

#include "app/status/status_part.h"
#include "feature/inbox/inbox_state.h"

struct status_inboxes {
    struct inbox_state *items;
    size_t count;
};

extern const struct status_part status_inbox_part;

#endif
