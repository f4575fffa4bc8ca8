/*
 * Status saga -- steps of orchestrated sagas that do not succeed. Part of
 * status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_SAGA_H
#define HOST_APP_STATUS_STATUS_SAGA_H

#include "app/status/status.h"

/** Fills report->sagas for the requested consumer, or for all. */
enum status status_saga_read(struct application *app,
                             const struct status_request *request,
                             struct status_report *report,
                             struct diag *diag) MUST_CHECK;

/** Adds a problem to report->problems for each entry of report->sagas. */
void status_saga_problems(struct status_report *report);

#endif
