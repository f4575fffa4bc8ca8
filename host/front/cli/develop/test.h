/*
 * Test -- what `moontide test` shares with `dev` and `dead-letters debug`.
 */
#ifndef HOST_FRONT_CLI_DEVELOP_TEST_H
#define HOST_FRONT_CLI_DEVELOP_TEST_H

#include "front/cli/cli.h"

/** The start of a run's first line on standard error. */
#define TEST_DATABASE_LINE "database: "

/** USAGE unless `target` is a valid value of --break. */
enum status test_check_break(const char *target, struct diag *diag) MUST_CHECK;

/** Applies an exported dead letter to a scratch database under the debugger,
 * and sets the exit status. `letter` holds the fields of the exported table. */
enum status test_debug_letter(struct cli *cli, const char *letter,
                              struct diag *diag) MUST_CHECK;

#endif
