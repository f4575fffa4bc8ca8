/*
 * Status of the plan -- reports on the next deployment of the scripts.
 */
#ifndef HOST_APP_STATUS_STATUS_PLAN_H
#define HOST_APP_STATUS_STATUS_PLAN_H

#include "app/status/status_part.h"

/** Sets the `forecast` of each changed projection, outside a transaction. */
enum status status_plan_forecast(struct status_reading *reading,
                                 struct diag *diag) MUST_CHECK;

/** Adds a problem for each lost `apply` function that makes commands fail. No
 * transaction may be open. */
enum status status_plan_failing(struct status_reading *reading,
                                struct diag *diag) MUST_CHECK;

/** Adds the warnings and refusals that the report does not cover yet. This
 * reads the database's catalog, so reports that are polled omit it. */
void status_plan_add(struct application *app,
                     const struct status_request *request,
                     struct status_report *report);

#endif
