/*
 * Operator -- runs the operation of a subcommand (cli_subcommand.ops): maps
 * options to arguments, opens the application, and prints the result.
 */
#ifndef HOST_FRONT_CLI_OPERATOR_H
#define HOST_FRONT_CLI_OPERATOR_H

#include "app/ops/ops.h"
#include "front/cli/cli.h"

/** Prints call->data as text. Not called with --json. Where it is NULL, Lua
 * prints the JSON result (front/cli/printer.h). */
typedef void (*operator_print_fn)(struct cli *cli, const struct op_call *call);

/** Runs the subcommand's operation. `positional` is a NULL-terminated list of
 * the parameters that take the arguments after the action word, or NULL. */
enum status operator_run(struct cli *cli, const char *const *positional,
                         operator_print_fn print, struct diag *diag) MUST_CHECK;
/** Only builds and checks the call. Call op_end even after a failure. */
enum status operator_begin(struct cli *cli, const char *const *positional,
                           struct op_call *call, struct diag *diag) MUST_CHECK;
/** Opens the application, runs a checked call and prints its result. */
enum status operator_call(struct cli *cli, struct op_call *call,
                          operator_print_fn print,
                          struct diag *diag) MUST_CHECK;

/**
 * Whether the action word is `word`. The first of the subcommand's `words` is
 * the default.
 */
bool operator_is(const struct cli *cli, const char *word);

#define OPERATOR_OPTIONS_MAX 24

struct operator_options {
    struct cli_option list[OPERATOR_OPTIONS_MAX + 1];
    char names[OPERATOR_OPTIONS_MAX][OP_OPTION_SIZE];
};

/** The options of a subcommand: those of its operations, then its own. */
const struct cli_option *
operator_options(const struct cli_subcommand *subcommand,
                 struct operator_options *storage);
/** Like operator_options; the result is valid until the end of the enclosing
 * block. */
#define OPERATOR_OPTIONS(subcommand)                                           \
    operator_options(subcommand, &(struct operator_options){.names = {""}})

/** Appends "3 messages" or "1 message". */
void operator_count(struct buffer *out, int64_t count, const char *thing);

/** Prints "TYPE 'NAME' " and the sentence, or why nothing changed. */
void operator_print(struct cli *cli, const struct operate_result *result,
                    const char *sentence);

void operator_print_notes(FILE *out, const struct op_notes *notes);

#endif
