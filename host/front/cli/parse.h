/*
 * Parse -- parses the command line with getopt_long and the table of
 * subcommands. Global options may come before or after the subcommand.
 */
#ifndef HOST_FRONT_CLI_PARSE_H
#define HOST_FRONT_CLI_PARSE_H

#include "app/ops/ops.h"
#include "front/cli/cli.h"

/** One option that was given. */
struct cli_given {
    char name[OP_OPTION_SIZE];
    const char *value; /* NULL for a flag */
};

enum parse_outcome {
    PARSE_RUN,     /* run the subcommand */
    PARSE_NOTHING, /* no subcommand was given */
    PARSE_HELP,    /* for the subcommand, or for the program if none */
    PARSE_VERSION,
};

/**
 * Fills `cli` from argv; free it with parse_free. USAGE names the wrong option,
 * subcommand or argument, and suggests the nearest valid one.
 */
enum status parse_command_line(int argc, char **argv, struct cli *cli,
                               enum parse_outcome *outcome,
                               struct diag *diag) MUST_CHECK;
void parse_free(struct cli *cli);

/** Finds a subcommand by name. USAGE suggests the nearest name. */
enum status parse_subcommand(const char *name,
                             const struct cli_subcommand **subcommand,
                             struct diag *diag) MUST_CHECK;

#endif
