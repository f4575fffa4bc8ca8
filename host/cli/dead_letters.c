#include "cli/dead_letters_print.h"
#include "cli/operator.h"
#include "ops/op_dead_letter_export.h"

static void print_export(struct cli *cli,
                         const struct dead_letter_export *result)
{
    fwrite(result->spec.data, 1, result->spec.len, cli->out);
    operator_print_notes(cli->err, &result->notes);
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    if (operator_is(cli, "list"))
        dead_letters_print_list(cli, call->data, clock_now(call->env.clock));
    else if (operator_is(cli, "export"))
        print_export(cli, call->data);
    else if (operator_is(cli, "show"))
        dead_letters_print_whole(cli, call->data);
    else
        dead_letters_print_change(cli, call->data, operator_is(cli, "delete"));
}

static bool is_position(const char *text)
{
    return text[strspn(text, "0123456789")] == '\0' &&
           text[strspn(text, "0")] != '\0';
}

enum status cli_dead_letters(struct cli *cli, struct diag *diag)
{
    const char *positional[] = {"position", NULL};
    struct uuid id;

    if (cli->nargs > 1 && uuid_parse(text_of(cli->args[1]), &id))
        positional[0] = "id";
    else if (cli->nargs > 1 && !is_position(cli->args[1]))
        return diag_set(diag, STATUS_USAGE,
                        "dead-letters takes a position or a UUID, not "
                        "'%.100s'; use --key to select a key",
                        cli->args[1]);
    return operator_run(cli, positional, print_result, diag);
}
