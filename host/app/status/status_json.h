/*
 * Status JSON -- a status report as `moontide status --json` prints it.
 */
#ifndef HOST_APP_STATUS_STATUS_JSON_H
#define HOST_APP_STATUS_STATUS_JSON_H

#include "app/status/status.h"
#include "base/result.h"

extern const struct result_type status_json_type;

/** Appends the report and a newline. */
void status_json_write(const struct status_report *report, struct buffer *out);

/** Writes the age of `time_us` in seconds, or 0 without a time. The context
 * must be a report. */
void status_json_age(struct result *r, const char *key, int64_t time_us);

/** Writes null for a figure that a lock has left unread, and returns whether
 * the figure is known and must be written. The schema describes a complete
 * report, so it has no such nulls. */
bool status_json_known(struct result *r, const char *key, bool unread);

#endif
