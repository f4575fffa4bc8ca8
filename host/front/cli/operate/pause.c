#include "front/cli/operator.h"

static void print_result(struct cli *cli, const struct op_call *call)
{
    operator_print(cli, call->data, "is paused");
}

enum status cli_pause(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"consumer", NULL};

    return operator_run(cli, positional, print_result, diag);
}
