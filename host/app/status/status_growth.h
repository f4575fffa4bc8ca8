/*
 * Status of growth -- a note about a large table from which no setting deletes.
 */
#ifndef HOST_APP_STATUS_STATUS_GROWTH_H
#define HOST_APP_STATUS_STATUS_GROWTH_H

#include "app/status/status.h"

/** Call it outside a transaction. Errors are ignored, because a role may be
 * denied the statistics. */
void status_growth_note(struct application *app, struct status_report *report);

#endif
