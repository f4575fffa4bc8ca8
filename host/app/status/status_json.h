/*
 * Status JSON -- a report of app/status/status.h as one JSON document: what
 * `moontide status --json` prints.
 */
#ifndef HOST_APP_STATUS_STATUS_JSON_H
#define HOST_APP_STATUS_STATUS_JSON_H

#include "app/status/status.h"
#include "base/buffer.h"

/**
 * `alone` means that one consumer was requested; its failed messages are
 * listed.
 */
void status_json_write(const struct status_report *report, bool alone,
                       struct buffer *out);

#endif
