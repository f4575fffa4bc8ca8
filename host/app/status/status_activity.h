/*
 * Status activity -- why a consumer is slow (app/activity.h). Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_ACTIVITY_H
#define HOST_APP_STATUS_STATUS_ACTIVITY_H

#include "app/activity.h"
#include "app/status/status_part.h"

/** Reads report->activity after the consumers, outside a transaction. Adds a
 * note for each lagging consumer that is busy. */
enum status status_activity_read(struct status_reading *reading,
                                 struct diag *diag) MUST_CHECK;

/** Adds the member `activity` to the report's JSON. */
void status_activity_members(struct result *r,
                             const struct status_report *report);

#endif
