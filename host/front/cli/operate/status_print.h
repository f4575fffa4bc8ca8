/*
 * Status print -- prints a report of app/status/status.h as text: first the
 * problems in sentences, then the tables.
 */
#ifndef HOST_FRONT_CLI_OPERATE_STATUS_PRINT_H
#define HOST_FRONT_CLI_OPERATE_STATUS_PRINT_H

#include "app/status/status.h"

#include <stdio.h>

/**
 * `alone` means that one consumer was requested; its failed messages are
 * listed.
 */
void status_print(const struct status_report *report, bool alone, bool hints,
                  bool color, FILE *out);

#endif
