/*
 * Status disk -- reports a database whose disk is full. Its hosts cannot store
 * that fact, and reading may still work. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_DISK_H
#define HOST_APP_STATUS_STATUS_DISK_H

#include "app/status/status_part.h"

/** Adds the problem. It adds nothing if the database cannot show its free
 * space. Call it outside a transaction. */
void status_disk_check(const struct status_reading *reading);

#endif
