/*
 * Help -- the text of --help, generated from the table of subcommands.
 */
#ifndef HOST_FRONT_CLI_HELP_H
#define HOST_FRONT_CLI_HELP_H

#include "front/cli/cli.h"

/** Prints the help of a subcommand, or of the program if it is NULL. */
void help_print(const struct cli *cli, const struct cli_subcommand *subcommand,
                FILE *out);
void help_version(const struct cli *cli);

/** Prints word-wrapped text. The first line starts at column `at`. */
void help_wrap(FILE *out, const char *text, int at, int indent);

#endif
