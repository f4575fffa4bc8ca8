#include "cli/operator.h"
#include "cli/output.h"
#include "ops/op_topics.h"

static const char *state_of(const struct read_model_topic_row *row)
{
    if (row->off_at != 0)
        return "off, not emptied";
    return row->filled ? "on" : "on, being filled";
}

static void take_cells(struct output_table *table,
                       const struct read_model_topic_row *row)
{
    struct buffer name = BUFFER_EMPTY;
    char since[CLOCK_TEXT_SIZE];

    buffer_append_string(&name, TOPIC_READ_MODEL);
    buffer_append_text(&name, row->projection);
    clock_format(row->off_at != 0 ? row->off_at : row->on_at, since);
    output_cell(table, buffer_text(&name));
    output_cell_string(table, state_of(row));
    output_cell_string(table, since);
    buffer_free(&name);
}

static void print_off(struct cli *cli, const char *name, bool changed,
                      int64_t deleted)
{
    struct buffer topic = BUFFER_EMPTY, out = BUFFER_EMPTY;

    buffer_printf(&topic, TOPIC_READ_MODEL "%s", name);
    if (!cli->quiet) {
        buffer_append_string(&out, "topic '");
        output_safe(&out, buffer_text(&topic));
        buffer_append_string(&out, "' is off");
        if (changed) {
            buffer_append_string(&out, "; removed: ");
            operator_count(&out, deleted, "message");
            buffer_append_string(&out, "\n");
        } else {
            buffer_append_string(&out, ": nothing changed\n");
        }
    }
    fwrite(buffer_text(&out).data, 1, out.len, cli->out);
    buffer_free(&out);
    buffer_free(&topic);
}

static void print_list(struct cli *cli, const struct op_topic_list *list)
{
    static const char *const headings[] = {"topic", "state", "since", NULL};
    struct output_table table;

    if (list->count == 0) {
        if (!cli->quiet)
            fputs("no read model topic is on\n", cli->err);
        return;
    }
    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < list->count; i++)
        take_cells(&table, &list->rows[i]);
    output_table_end(&table, cli->out);
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct op_topic_off *off = call->data;

    if (operator_is(cli, "list"))
        print_list(cli, call->data);
    else
        print_off(cli, off->projection, off->changed, off->deleted);
}

enum status cli_topics(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"topic", NULL};

    return operator_run(cli, positional, print_result, diag);
}
