/*
 * Schedules -- the parts of `moontide status` that show schedules and
 * job requests.
 */
#ifndef HOST_FRONT_CLI_OPERATE_SCHEDULES_H
#define HOST_FRONT_CLI_OPERATE_SCHEDULES_H

#include "feature/jobs/status_intake.h"

/** Prints nothing if there are no schedules and no requests. */
void schedules_print_status(FILE *out, bool color,
                            const struct status_intake *intake);

#endif
