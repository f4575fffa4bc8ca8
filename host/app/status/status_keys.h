/*
 * Status keys -- reports host tables that lack a unique key. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_KEYS_H
#define HOST_APP_STATUS_STATUS_KEYS_H

#include "app/status/status_part.h"

/** Adds a problem for a key that appends or the declared consumers need, and a
 * note for any other. Call it outside of a transaction. */
enum status status_keys_add(struct status_reading *reading,
                            struct diag *diag) MUST_CHECK;

#endif
