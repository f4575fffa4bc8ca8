/*
 * Check report -- the result of `moontide check`: the settings, declarations
 * and warnings of an application. lua/moontide/print_check.lua prints its text.
 */
#ifndef HOST_FRONT_CLI_DEVELOP_CHECK_REPORT_H
#define HOST_FRONT_CLI_DEVELOP_CHECK_REPORT_H

#include "app/application.h"

/** Appends the JSON. `warnings` ends with NULL. */
void check_report_write(const struct application *app,
                        const char *const *warnings, struct buffer *out);

#endif
