#include "app/ops/read/op_tags.h"
#include "front/cli/operator.h"
#include "front/cli/output.h"

#include <inttypes.h>

static void take_cells(struct output_table *table, const struct tag_rule *rule)
{
    struct buffer state = BUFFER_EMPTY;

    buffer_append_string(&state, op_tags_state(rule));
    if (rule->agrees && rule->indexed_to < rule->backfill_to)
        buffer_printf(&state, ", at position %" PRId64 " of %" PRId64,
                      rule->indexed_to, rule->backfill_to);
    else if (rule->agrees && rule->first_pending > 0)
        buffer_printf(&state, ", from position %" PRId64, rule->first_pending);
    output_cell(table, rule->name);
    output_cell(table, rule->type);
    output_cell(table, buffer_text(&state));
    buffer_free(&state);
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    static const char *const headings[] = {"tag", "event type", "state", NULL};
    const struct op_tag_list *list = call->data;
    struct output_table table;

    if (operator_is(cli, "prune") && !cli->quiet)
        fprintf(cli->out, "removed %zu undeclared tag%s\n", list->changed,
                list->changed == 1 ? "" : "s");
    if (cli->quiet && !operator_is(cli, "list"))
        return;
    if (list->rules.count == 0) {
        if (!cli->quiet)
            fputs("the database has no tags\n", cli->err);
        return;
    }
    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < list->rules.count; i++)
        take_cells(&table, &list->rules.items[i]);
    output_table_end(&table, cli->out);
}

enum status cli_tags(struct cli *cli, struct diag *diag)
{
    return operator_run(cli, NULL, print_result, diag);
}
