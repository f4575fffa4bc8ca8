/*
 * Deploying -- makes scripts the current release for a subcommand, waits for
 * the hosts, and prints the outcome.
 */
#ifndef HOST_FRONT_CLI_DEPLOYING_H
#define HOST_FRONT_CLI_DEPLOYING_H

#include "app/deploy/apply/rollout.h"
#include "front/cli/cli.h"

/** Runs and closes the rollout. Its outcome is the subcommand's result. */
enum status deploying_run(struct cli *cli, struct rollout *rollout,
                          struct diag *diag) MUST_CHECK;

/** Deploys the files that cli->scripts says are due, with the operation as its
 * remedy. The outcome goes to cli->err. */
enum status deploying_with(struct cli *cli, struct application *app,
                           enum status (*operation)(void *arg,
                                                    struct diag *diag),
                           void *arg, struct diag *diag) MUST_CHECK;

#endif
