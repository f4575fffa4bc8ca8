#include "cli/operator.h"
#include "cli/output.h"
#include "ops/op_deadlines.h"

static void print_rest(struct cli *cli, const struct deadline_list *list)
{
    struct buffer line = BUFFER_EMPTY;

    if (list->total > (int64_t)list->count && !cli->quiet) {
        buffer_append_string(&line, "the first ");
        output_grouped(&line, (int64_t)list->count);
        buffer_append_string(&line, " of ");
        output_grouped(&line, list->total);
        fprintf(cli->err, "%s; --limit shows more\n", line.data);
    }
    buffer_free(&line);
}

/* Appends a relative time such as "in 5m" or "3s ago". */
static void append_when(struct buffer *out, int64_t at, int64_t now)
{
    if (at > now) {
        buffer_append_string(out, "in ");
        output_duration(out, at - now);
    } else {
        output_duration(out, now - at);
        buffer_append_string(out, " ago");
    }
}

static void add_row(struct output_table *table,
                    const struct deadline_listed *item, int64_t now)
{
    const struct deadline *d = &item->deadline;
    struct buffer due = BUFFER_EMPTY;
    char at[CLOCK_TEXT_SIZE];

    clock_format(d->due_at, at);
    append_when(&due, d->due_at, now);
    output_cell(table, item->type);
    output_cell(table, d->saga_id);
    output_cell(table, d->name);
    output_cell_string(table, at);
    output_cell(table, buffer_text(&due));
    output_cell_string(table, deadline_status_word(item->status));
    output_cell_int64(table, d->attempts);
    output_cell(table, d->reason.data != NULL ? d->reason : TEXT_LITERAL(""));
    buffer_free(&due);
}

static void print_list(struct cli *cli, const struct deadline_list *list,
                       int64_t now)
{
    static const char *const headings[] = {"saga",      "id",     "deadline",
                                           "due at",    ">due",   "status",
                                           ">attempts", "reason", NULL};
    struct output_table table;

    if (list->count == 0) {
        if (!cli->quiet)
            fputs("no deadlines\n", cli->err);
        return;
    }
    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < list->count; i++)
        add_row(&table, &list->items[i], now);
    output_table_end(&table, cli->out);
    print_rest(cli, list);
}

static void print_time(struct cli *cli, const char *name, int64_t at,
                       int64_t now)
{
    struct buffer line = BUFFER_EMPTY;
    char text[CLOCK_TEXT_SIZE];

    clock_format(at, text);
    buffer_printf(&line, "%s, ", text);
    append_when(&line, at, now);
    output_field(cli->out, OUTPUT_FIELD_WIDTH, name, buffer_text(&line));
    buffer_free(&line);
}

static void print_one(struct cli *cli, const struct deadline_listed *item,
                      int64_t now)
{
    const struct deadline *d = &item->deadline;
    struct buffer line = BUFFER_EMPTY;

    output_field(cli->out, OUTPUT_FIELD_WIDTH, "saga", item->type);
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "id", d->saga_id);
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "deadline", d->name);
    print_time(cli, "due at", d->due_at, now);
    buffer_printf(&line, "%s, ", deadline_status_word(item->status));
    operator_count(&line, d->attempts, "attempt");
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "status", buffer_text(&line));
    if (d->next_at != 0 && d->next_at != d->due_at)
        print_time(cli, "next retry", d->next_at, now);
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "error", d->reason);
    output_field_trace(cli->out, OUTPUT_FIELD_WIDTH, item->trace);
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "payload", d->payload);
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "metadata", d->message.metadata);
    buffer_clear(&line);
    buffer_printf(&line, "%d", d->partition);
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "partition", buffer_text(&line));
    output_field_id(cli->out, OUTPUT_FIELD_WIDTH, "instance", &d->instance);
    output_field_id(cli->out, OUTPUT_FIELD_WIDTH, "row", &d->id);
    buffer_free(&line);
}

static void print_changed(struct cli *cli,
                          const struct deadline_changed *changed)
{
    struct buffer line = BUFFER_EMPTY;
    const char *now = changed->changed == 1 ? " is due now" : " are due now";

    if (cli->quiet)
        return;
    if (changed->changed == 0 && changed->dead == 0 && changed->of_host == 0) {
        fputs(operator_is(cli, "fire")
                  ? "no future deadline matches: nothing changed\n"
                  : "no deadline matches: nothing changed\n",
              cli->out);
        return;
    }
    if (changed->changed > 0) {
        operator_count(&line, changed->changed, "deadline");
        if (operator_is(cli, "delete"))
            buffer_append_string(&line, " deleted");
        else
            buffer_printf(&line,
                          "%s; the host that owns the saga, or the next host "
                          "to start, does the firing",
                          operator_is(cli, "retry") ? " reset for retry" : now);
        fprintf(cli->out, "%s\n", line.data);
    }
    if (changed->dead > 0) {
        buffer_clear(&line);
        operator_count(&line, changed->dead, "dead letter");
        fprintf(cli->out, "%s skipped; use moontide deadlines retry\n",
                line.data);
    }
    if (changed->of_host > 0) {
        buffer_clear(&line);
        operator_count(&line, changed->of_host, "deadline");
        fprintf(cli->out, "%s skipped (internal): " OP_DEADLINE_ADVICE "\n",
                line.data);
    }
    buffer_free(&line);
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct op_deadline_list *found = call->data;

    if (operator_is(cli, "list")) {
        print_list(cli, &found->list, found->now);
    } else if (operator_is(cli, "show")) {
        for (size_t i = 0; i < found->list.count; i++) {
            if (i > 0)
                fputc('\n', cli->out);
            print_one(cli, &found->list.items[i], found->now);
        }
        print_rest(cli, &found->list);
    } else {
        print_changed(cli, call->data);
    }
}

enum status cli_deadlines(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"type", "saga", "name", NULL};
    static const char *const row[] = {"id", NULL};
    struct uuid id;

    if (cli->nargs == 2 && uuid_parse(text_of(cli->args[1]), &id))
        return operator_run(cli, row, print_result, diag);
    return operator_run(cli, positional, print_result, diag);
}
