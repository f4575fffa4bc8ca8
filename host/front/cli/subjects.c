/*
 * The subcommands that only name their positional arguments. Their text is
 * printed in Lua; see front/cli/printer.h.
 */
#include "front/cli/operator.h"

#define NAMES(...) ((const char *const[]){__VA_ARGS__, NULL})

/* `pause` and `resume` take a name, and the other actions take a row's id. */
static enum status run_pausable(struct cli *cli, const char *name,
                                struct diag *diag)
{
    const bool pauses = operator_is(cli, "pause") || operator_is(cli, "resume");

    return operator_run(cli, NAMES(pauses ? name : "id"), NULL, diag);
}

enum status cli_inbox(struct cli *cli, struct diag *diag)
{
    return run_pausable(cli, "inbox", diag);
}

enum status cli_outbox(struct cli *cli, struct diag *diag)
{
    return run_pausable(cli, "publisher", diag);
}

enum status cli_job_requests(struct cli *cli, struct diag *diag)
{
    return operator_run(cli, NAMES("id"), NULL, diag);
}

enum status cli_deadlines(struct cli *cli, struct diag *diag)
{
    struct uuid id;

    if (cli->nargs == 2 && uuid_parse(text_of(cli->args[1]), &id))
        return operator_run(cli, NAMES("id"), NULL, diag);
    return operator_run(cli, NAMES("type", "saga", "name"), NULL, diag);
}

enum status cli_sagas(struct cli *cli, struct diag *diag)
{
    if (cli_given(cli, "all") && (cli->nargs > 2 || operator_is(cli, "list")))
        return diag_set(diag, STATUS_USAGE,
                        "--all is for sagas retry, cancel, resolve and delete "
                        "without an id");
    return operator_run(cli, NAMES("type", "id", "step"), NULL, diag);
}

enum status cli_topics(struct cli *cli, struct diag *diag)
{
    return operator_run(cli, NAMES("topic"), NULL, diag);
}

enum status cli_releases(struct cli *cli, struct diag *diag)
{
    return operator_run(cli, NAMES("release", "file"), NULL, diag);
}
