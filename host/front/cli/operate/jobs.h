/*
 * Jobs -- text that `moontide jobs` shares with `moontide status`.
 */
#ifndef HOST_FRONT_CLI_OPERATE_JOBS_H
#define HOST_FRONT_CLI_OPERATE_JOBS_H

#include "feature/jobs/job_view.h"

#include <stdio.h>

void jobs_print_counts(FILE *out, bool color, const struct job_counts *counts,
                       int64_t now);

#endif
