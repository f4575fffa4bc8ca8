/*
 * Status deadlines -- the pending, overdue and dead deadlines of sagas. Part of
 * status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_DEADLINES_H
#define HOST_APP_STATUS_STATUS_DEADLINES_H

#include "app/status/status_part.h"

/**
 * Fills report->deadlines, limited to request->consumer if set, in the caller's
 * transaction.
 */
enum status status_deadlines_read(struct status_reading *reading,
                                  struct diag *diag) MUST_CHECK;

/** Adds problems for dead, failed and overdue deadlines. */
void status_deadlines_problems(struct status_report *report);

#endif
