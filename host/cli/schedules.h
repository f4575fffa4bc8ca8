/*
 * Schedules -- the parts of `moontide status` and `moontide check` that show
 * schedules and job requests.
 */
#ifndef HOST_CLI_SCHEDULES_H
#define HOST_CLI_SCHEDULES_H

#include "ops/status/status_intake.h"

/** Prints nothing if there are no schedules and no requests. */
void schedules_print_status(FILE *out, bool color,
                            const struct status_intake *intake);

/** Appends the declarations as lines of text, or as the items of a JSON array.
 */
void schedules_describe(const struct script *script, bool json,
                        struct buffer *out);

#endif
