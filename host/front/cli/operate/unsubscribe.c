#include "front/cli/operator.h"

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct operate_result *result = call->data;
    struct buffer sentence = BUFFER_EMPTY;

    if (strcmp(result->type, OPERATE_JOB_HANDLER) == 0) {
        buffer_printf(
            &sentence, "is unsubscribed%s; removed: ",
            result->gone ? "" : " from the types that it no longer handles");
        operator_count(&sentence, result->undelivered, "job");
        operator_print(cli, result, sentence.data);
        buffer_free(&sentence);
        return;
    }
    buffer_append_string(&sentence, "is unsubscribed");
    if (!result->gone)
        buffer_printf(&sentence, " from '%s'", op_text(call, "source"));
    buffer_append_string(&sentence, "; removed: ");
    operator_count(&sentence, result->skipped, "skip");
    buffer_append_string(&sentence, ", ");
    operator_count(&sentence, result->undelivered, "undelivered message");
    buffer_append_string(&sentence, ", ");
    operator_count(&sentence, result->checkpoints, "checkpoint");
    if (result->gone)
        buffer_append_string(&sentence,
                             " and its registration. Its derived data remains; "
                             "remove it before running the consumer again");
    if (result->unread != NULL)
        buffer_printf(&sentence,
                      ". No consumer reads the topic %s now; `moontide topics "
                      "off %s` deletes it, if it is on",
                      result->unread, result->unread);
    operator_print(cli, result, sentence.data);
    buffer_free(&sentence);
}

enum status cli_unsubscribe(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"consumer", NULL};

    return operator_run(cli, positional, print_result, diag);
}
