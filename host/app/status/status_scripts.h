/*
 * Status scripts -- the script version that each host runs, and any later one
 * that it refused. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_SCRIPTS_H
#define HOST_APP_STATUS_STATUS_SCRIPTS_H

#include "app/status/status_part.h"

/** Fills report->scripts; in the caller's transaction. */
enum status status_scripts_read(struct status_reading *reading,
                                struct diag *diag) MUST_CHECK;

/** Adds a note if the local files are not the scripts that were deployed last.
 * It needs report->scripts. */
enum status status_scripts_compare(struct status_reading *reading,
                                   struct diag *diag) MUST_CHECK;

/** Adds a problem for each host that has refused the saved scripts. */
void status_scripts_problems(struct status_report *report);

#endif
