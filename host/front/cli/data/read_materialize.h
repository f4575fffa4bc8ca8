/*
 * Read materialize -- the part of `read` that recomputes one read model from
 * its messages and shows how the stored one differs.
 */
#ifndef HOST_FRONT_CLI_DATA_READ_MATERIALIZE_H
#define HOST_FRONT_CLI_DATA_READ_MATERIALIZE_H

#include "front/cli/cli.h"
#include "model/declaration.h"

/**
 * The key is cli->args[1]. REFUSED if the stored read model differs. FAILED if
 * there is none, or a handler failed.
 */
enum status read_materialize(struct cli *cli, struct application *app,
                             const struct declaration *declaration,
                             struct diag *diag) MUST_CHECK;

#endif
