#include "app/ops/read/op_aggregates.h"
#include "base/json.h"
#include "front/cli/operator.h"
#include "front/cli/output.h"

#include <inttypes.h>

static void print_members(struct cli *cli, struct json_value state)
{
    static const char *const headings[] = {"member", "value", NULL};
    struct json_members members = json_members_of(state);
    struct buffer scratch = BUFFER_EMPTY;
    struct output_table table;
    struct json_value value;
    struct text name;

    output_table_begin(&table, headings, cli->color_out);
    if (state.kind != JSON_OBJECT) {
        output_cell_string(&table, "(whole state)");
        output_cell(&table, state.raw);
    }
    while (state.kind == JSON_OBJECT &&
           json_members_next(&members, &scratch, &name, &value)) {
        output_cell(&table, name);
        output_cell(&table, value.raw);
    }
    output_table_end(&table, cli->out);
    buffer_free(&scratch);
}

static void print_state(struct cli *cli, const struct op_call *call)
{
    const struct aggregate_state *state = call->data;

    print_members(cli, json_first(state->json));
    if (cli->quiet)
        return;
    fprintf(cli->out, "\nversion %" PRId64 ", from ", state->version);
    if (state->snapshot >= 0)
        fprintf(cli->out, "the snapshot of version %" PRId64 " and ",
                state->snapshot);
    fprintf(cli->out, "%" PRId64 " event%s\n", state->loaded,
            state->loaded == 1 ? "" : "s");
    if (state->closed)
        fputs("the stream is closed\n", cli->out);
}

enum status cli_state(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"aggregate", "id", NULL};

    return operator_run(cli, positional, print_state, diag);
}

enum status cli_close(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"aggregate", "id", NULL};

    return operator_run(cli, positional, NULL, diag);
}
