/*
 * Printer -- prints an operation's JSON result as text, in Lua. For "a-b.c", it
 * calls the function `c` of lua/moontide/print_a_b.lua. Text can therefore show
 * nothing that the JSON lacks.
 */
#ifndef HOST_FRONT_CLI_PRINTER_H
#define HOST_FRONT_CLI_PRINTER_H

#include "app/ops/ops.h"
#include "front/cli/cli.h"

enum status printer_print(struct cli *cli, const struct op_call *call,
                          struct diag *diag) MUST_CHECK;

#endif
