/*
 * Status backlog -- sums up each consumer's position and lag over its sources.
 * Part of status_consumer.c.
 */
#ifndef HOST_APP_STATUS_STATUS_BACKLOG_H
#define HOST_APP_STATUS_STATUS_BACKLOG_H

#include "app/status/status_part.h"

/** Runs in the caller's transaction, after the checkpoints were read. */
enum status status_backlog_read(const struct status_reading *reading,
                                struct diag *diag) MUST_CHECK;

#endif
