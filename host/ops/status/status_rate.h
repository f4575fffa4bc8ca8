/*
 * Status rate -- what moved between two looks: messages a second, the time
 * that a replay still takes, a lag that only grows. Part of status.c.
 */
#ifndef HOST_OPS_STATUS_STATUS_RATE_H
#define HOST_OPS_STATUS_STATUS_RATE_H

#include "ops/status/status_consumer.h"

/** So many looks in a row make a lag that grows, or does not move, worth a
 * sentence: fewer may be chance. */
#define STATUS_POLLS 3

/** Compares the report in hand with an earlier one. In the caller's
 * transaction. */
enum status status_rate_read(struct status_reading *reading,
                             const struct status_report *before,
                             struct diag *diag) MUST_CHECK;

/** Microseconds to wait for the next poll, which measures a replay or confirms
 * a stall. 0: `report`, the last of `polls` reports, is final. */
int64_t status_rate_pause(const struct status_report *report, int polls);

#endif
