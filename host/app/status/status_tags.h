/*
 * Status of the tags -- a note for each tag that is not yet compared by value.
 * Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_TAGS_H
#define HOST_APP_STATUS_STATUS_TAGS_H

#include "app/status/status_part.h"

/** Adds to report->notes, in its own transaction. */
enum status status_tags_read(struct status_reading *reading,
                             struct diag *diag) MUST_CHECK;

#endif
