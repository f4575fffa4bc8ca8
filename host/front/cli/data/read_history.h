/*
 * Read history -- `moontide read` with --at or --history.
 */
#ifndef HOST_FRONT_CLI_DATA_READ_HISTORY_H
#define HOST_FRONT_CLI_DATA_READ_HISTORY_H

#include "front/cli/cli.h"

/** Whether the command line has an option that only read_history takes. */
bool read_history_wanted(const struct cli *cli);

enum status read_history(struct cli *cli, struct diag *diag) MUST_CHECK;

#endif
