/*
 * Status of the plan -- notes about the next deployment of the scripts. A plan
 * reads the database's catalog, so reports that are polled omit it.
 */
#ifndef HOST_APP_STATUS_STATUS_PLAN_H
#define HOST_APP_STATUS_STATUS_PLAN_H

#include "app/status/status.h"

/** Adds the warnings and refusals that the report does not cover yet. */
void status_plan_add(struct application *app, struct status_report *report);

#endif
