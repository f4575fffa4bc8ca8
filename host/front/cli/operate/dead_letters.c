#include "app/ops/letters/op_dead_letter_export.h"
#include "front/cli/develop/test.h"
#include "front/cli/operator.h"

static void print_export(struct cli *cli, const struct op_call *call)
{
    const struct dead_letter_export *result = call->data;

    fwrite(result->spec.data, 1, result->spec.len, cli->out);
    operator_print_notes(cli->err, &result->notes);
}

static void print_notes(struct cli *cli, const struct op_call *call)
{
    const struct dead_letter_export *result = call->data;

    operator_print_notes(cli->err, &result->notes);
}

static enum status check_debug(struct cli *cli, struct diag *diag)
{
    enum status status = STATUS_OK;
    const char *target;

    if (cli->nargs < 2)
        return diag_set(diag, STATUS_USAGE,
                        "debug needs the position or id of a message; moontide "
                        "dead-letters lists them");
    if (cli->json)
        return diag_set(diag, STATUS_USAGE,
                        "dead-letters debug is interactive; omit --json");
    for (size_t n = 0; status == STATUS_OK &&
                       (target = cli_value_at(cli, "break", n)) != NULL;
         n++)
        status = test_check_break(target, diag);
    return status;
}

/* Exports the message and disconnects before the debugger starts, so that a
 * stopped handler holds no lock and can commit nothing. */
static enum status debug(struct cli *cli, const char *const *positional,
                         struct diag *diag)
{
    char export[] = "export";
    char *action = cli->args[0];
    struct op_call call;
    enum status status = check_debug(cli, diag);

    if (status != STATUS_OK)
        return status;
    cli->args[0] = export;
    status = operator_begin(cli, positional, &call, diag);
    cli->args[0] = action;
    if (status == STATUS_OK)
        status = operator_call(cli, &call, print_notes, diag);
    if (status == STATUS_OK) {
        const struct dead_letter_export *result = call.data;

        status = test_debug_letter(cli, result->letter, diag);
    }
    op_end(&call);
    return status;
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
    if (operator_is(cli, "debug"))
        return debug(cli, positional, diag);
    if (cli_given(cli, "break") || cli_given(cli, "scratch"))
        return diag_set(diag, STATUS_USAGE,
                        "--break and --scratch are for dead-letters debug");
    return operator_run(cli, positional,
                        operator_is(cli, "export") ? print_export : NULL, diag);
}
