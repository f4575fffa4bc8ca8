/*
 * Printer -- prints an operation's JSON result as text, in Lua. For "a-b.c", it
 * calls the function `c` of lua/moontide/print_a_b.lua. Text can therefore show
 * nothing that the JSON lacks.
 */
#ifndef HOST_CLI_PRINTER_H
#define HOST_CLI_PRINTER_H

#include "cli/cli.h"
#include "ops/ops.h"

enum status printer_print(struct cli *cli, const struct op_call *call,
                          struct diag *diag) MUST_CHECK;

#endif
