/*
 * Status rate -- changes between two polls: messages per second, the remaining
 * time of a replay, and growing lag. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_RATE_H
#define HOST_APP_STATUS_STATUS_RATE_H

#include "app/status/status_consumer.h"

/**
 * Growing or stalled lag is reported after this many consecutive polls; fewer
 * may be chance.
 */
#define STATUS_POLLS 3

/**
 * Compares the current report with an earlier one, in the caller's transaction.
 */
enum status status_rate_read(struct status_reading *reading,
                             const struct status_report *before,
                             struct diag *diag) MUST_CHECK;

/** Microseconds to wait for the next poll, which measures a replay or confirms
 * a stall. 0: `report`, the last of `polls` reports, is final. */
int64_t status_rate_pause(const struct status_report *report, int polls);

#endif
