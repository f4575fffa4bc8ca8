/*
 * Status saga -- steps of orchestrated sagas that do not succeed, and
 * unresolved sagas. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_SAGA_H
#define HOST_APP_STATUS_STATUS_SAGA_H

#include "app/status/status_part.h"

/** Fills report->sagas and report->unresolved for the requested consumer, or
 * for all. */
enum status status_saga_read(struct status_reading *reading,
                             struct diag *diag) MUST_CHECK;

/** Adds a problem to report->problems for each entry of those lists. */
void status_saga_problems(struct status_report *report);

/** Reports the stored sagas that do not fit the scripts, and counts those of
 * undeclared consumers. */
enum status status_saga_inspect(struct status_reading *reading,
                                struct diag *diag) MUST_CHECK;

#endif
