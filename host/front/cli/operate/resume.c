#include "front/cli/operator.h"

#include <inttypes.h>

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct operate_result *result = call->data;
    struct buffer sentence = BUFFER_EMPTY;

    buffer_append_string(&sentence, "is running again");
    if (result->retried > 0) {
        buffer_append_string(&sentence, "; ");
        operator_count(&sentence, result->retried, "message");
        buffer_append_string(&sentence, " will be retried");
    }
    if (result->skipped > 0) {
        buffer_append_string(&sentence, "; ");
        operator_count(&sentence, result->skipped, "message");
        buffer_printf(&sentence, " %s skipped for %s",
                      result->skipped == 1 ? "is" : "are",
                      op_flag(call, "every_key") ? "every key" : "its key");
    }
    if (result->declaration_accepted)
        buffer_append_string(
            &sentence,
            " with the current declaration; its read models are unchanged");
    if (result->incomplete_through > 0)
        buffer_printf(&sentence,
                      " after position %" PRId64
                      ", and remains marked as incomplete",
                      result->incomplete_through);
    operator_print(cli, result, sentence.data);
    buffer_free(&sentence);
}

enum status cli_resume(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"consumer", NULL};

    if (cli_given(cli, "accept"))
        cli->scripts.deploys = CLI_DEPLOYS_NEW;
    return operator_run(cli, positional, print_result, diag);
}
