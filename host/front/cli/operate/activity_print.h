/*
 * Activity print -- the table of `status` that shows where the time goes.
 */
#ifndef HOST_FRONT_CLI_OPERATE_ACTIVITY_PRINT_H
#define HOST_FRONT_CLI_OPERATE_ACTIVITY_PRINT_H

#include "app/status/status.h"

#include <stdio.h>

/** Prints nothing if no consumer was active. */
void activity_print(FILE *out, bool color, const struct status_report *report);

#endif
