/*
 * Status of the declared inboxes; part of status.c.
 */
#ifndef HOST_FEATURE_INBOX_STATUS_INBOX_H
#define HOST_FEATURE_INBOX_STATUS_INBOX_H

#include "app/status/status.h"
#include "feature/inbox/inbox_state.h"

enum status status_inbox_read(struct application *app,
                              const struct status_request *request,
                              struct status_report *report,
                              struct diag *diag) MUST_CHECK;

void status_inbox_problems(struct status_report *report);

/** Appends the status of each inbox as an item of a JSON array. */
void status_inbox_write(const struct status_report *report, struct buffer *out);

#endif
