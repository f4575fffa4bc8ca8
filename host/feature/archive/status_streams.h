/*
 * Status streams -- counts closed and archived streams. Part of status.c.
 */
#ifndef HOST_FEATURE_ARCHIVE_STATUS_STREAMS_H
#define HOST_FEATURE_ARCHIVE_STATUS_STREAMS_H

#include "app/status/status.h"

/** Fills report->streams and report->archives, if the user may read the
 * optional tables. Call it outside a transaction. */
enum status status_streams_read(struct application *app,
                                struct status_report *report,
                                struct diag *diag) MUST_CHECK;

/** Appends the JSON members `streams` and `archives`, unless they are empty. */
void status_streams_write(const struct status_report *report,
                          struct buffer *out);

#endif
