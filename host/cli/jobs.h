/*
 * Jobs -- text that `moontide jobs` shares with `moontide status`.
 */
#ifndef HOST_CLI_JOBS_H
#define HOST_CLI_JOBS_H

#include "job/job_view.h"

#include <stdio.h>

void jobs_print_counts(FILE *out, bool color, const struct job_counts *counts,
                       int64_t now);

#endif
