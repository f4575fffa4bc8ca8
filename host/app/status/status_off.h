/*
 * Status off -- read model topics that were switched off but still hold
 * messages, because their deletion is in progress or was interrupted.
 */
#ifndef HOST_APP_STATUS_STATUS_OFF_H
#define HOST_APP_STATUS_STATUS_OFF_H

#include "app/status/status_part.h"

/** Adds a note for each such topic, in the caller's transaction. */
enum status status_off_read(struct status_reading *reading,
                            struct diag *diag) MUST_CHECK;

#endif
