/*
 * Saga steps -- the parts of `moontide sagas` for orchestrated sagas: the table
 * of steps, `retry` and `confirm`.
 */
#ifndef HOST_CLI_SAGA_STEPS_H
#define HOST_CLI_SAGA_STEPS_H

#include "cli/cli.h"
#include "consumer/operate/operate.h"
#include "model/saga/saga_steps.h"

/** Prints the table of a saga's steps; nothing when it has none. */
void cli_saga_steps_print(struct cli *cli, const struct saga_steps *steps);

/** Prints the result of `retry` or `confirm`. */
void cli_saga_steps_print_ordered(struct cli *cli, bool confirm,
                                  const struct saga_step_row *row);

#endif
