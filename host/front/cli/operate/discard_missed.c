#include "engine/operate/discard_missed.h"

#include "front/cli/operator.h"

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct discard_missed *discard = call->data;

    operator_print(
        cli,
        &(struct operate_result){.type = discard->consumer_type,
                                 .name = discard->consumer,
                                 .changed = discard->ranges > 0,
                                 .unchanged = "has no such missed events"},
        "gets no further dead letters for the events that it has missed");
}

enum status cli_discard_missed(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"consumer", NULL};

    return operator_run(cli, positional, print_result, diag);
}
