/*
 * Status print -- prints a report of ops/status/status.h as text: first the
 * problems in sentences, then the tables.
 */
#ifndef HOST_CLI_STATUS_PRINT_H
#define HOST_CLI_STATUS_PRINT_H

#include "ops/status/status.h"

#include <stdio.h>

/**
 * `alone` means that one consumer was requested; its failed messages are
 * listed.
 */
void status_print(const struct status_report *report, bool alone, bool color,
                  FILE *out);

#endif
