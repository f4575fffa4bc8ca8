/*
 * Status note -- informational notes about consumers: a replay in progress,
 * older code, or a gap in the history. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_NOTE_H
#define HOST_APP_STATUS_STATUS_NOTE_H

#include "app/status/status.h"

/** Fills report->notes. */
void status_note_find(struct status_report *report);

#endif
