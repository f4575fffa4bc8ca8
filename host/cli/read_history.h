/*
 * Read history -- `moontide read` with --at or --history.
 */
#ifndef HOST_CLI_READ_HISTORY_H
#define HOST_CLI_READ_HISTORY_H

#include "cli/cli.h"

/** Whether the command line has an option that only read_history takes. */
bool read_history_wanted(const struct cli *cli);

enum status read_history(struct cli *cli, struct diag *diag) MUST_CHECK;

#endif
