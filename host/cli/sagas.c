#include "cli/operator.h"
#include "cli/output.h"
#include "cli/saga_steps.h"
#include "ops/op_sagas.h"

#include <inttypes.h>

static void print_list(struct cli *cli, const struct saga_list *list)
{
    static const char *const headings[] = {
        "saga",         "id",      "state",        "started at",
        "completed at", "outcome", "pending step", NULL};
    struct buffer line = BUFFER_EMPTY;
    struct output_table table;
    char at[CLOCK_TEXT_SIZE];

    if (list->count == 0) {
        if (!cli->quiet)
            fputs("no sagas\n", cli->err);
        return;
    }
    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < list->count; i++) {
        const struct saga_listed *item = &list->items[i];
        const struct saga_instance *saga = &item->instance;

        output_cell(&table, item->type);
        output_cell(&table, saga->saga_id);
        output_cell_string(&table, saga->completed ? "completed" : "active");
        clock_format(saga_begun_at(&saga->id), at);
        output_cell_string(&table, at);
        if (saga->completed)
            clock_format(saga->completed_at, at);
        output_cell_string(&table, saga->completed ? at : "");
        output_cell_string(&table, saga->completed ? item->outcome.data : "");
        if (item->step.data != NULL)
            buffer_printf(&line, "%.*s (%.*s)", TEXT_ARGS(item->step),
                          TEXT_ARGS(item->step_state));
        output_cell(&table, buffer_text(&line));
        buffer_clear(&line);
    }
    output_table_end(&table, cli->out);
    if (list->total > (int64_t)list->count && !cli->quiet) {
        buffer_append_string(&line, "the first ");
        output_grouped(&line, (int64_t)list->count);
        buffer_append_string(&line, " of ");
        output_grouped(&line, list->total);
        fprintf(cli->err, "%s; --limit shows more\n", line.data);
    }
    buffer_free(&line);
}

static void print_shown(struct cli *cli, const struct op_saga *shown)
{
    const struct saga_instance *saga = &shown->saga;
    char due[CLOCK_TEXT_SIZE];
    struct buffer line = BUFFER_EMPTY;

    output_field(cli->out, OUTPUT_FIELD_WIDTH, "saga", text_of(shown->type));
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "id", saga->saga_id);
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "state",
                 text_of(saga->completed ? "completed" : "active"));
    output_field_time(cli->out, OUTPUT_FIELD_WIDTH, "started at",
                      saga_begun_at(&saga->id));
    if (saga->completed)
        output_field_time(cli->out, OUTPUT_FIELD_WIDTH, "completed at",
                          saga->completed_at);
    if (shown->listed.outcome.data != NULL)
        output_field(cli->out, OUTPUT_FIELD_WIDTH, "outcome",
                     shown->listed.outcome);
    for (size_t i = 0; i < shown->deadlines.count; i++) {
        const struct deadline_listed *item = &shown->deadlines.items[i];

        clock_format(item->deadline.due_at, due);
        buffer_clear(&line);
        buffer_printf(&line, "%.*s, due at %s, %s",
                      TEXT_ARGS(item->deadline.name), due,
                      deadline_status_word(item->status));
        output_field(cli->out, OUTPUT_FIELD_WIDTH, "deadline",
                     buffer_text(&line));
    }
    for (size_t i = 0; i < shown->associations.count; i++) {
        const struct saga_association_listed *item = &shown->associations
                                                          .items[i];

        buffer_clear(&line);
        buffer_printf(&line, "%.*s=%.*s%s", TEXT_ARGS(item->name),
                      TEXT_ARGS(item->value),
                      item->released ? ", released" : "");
        output_field(cli->out, OUTPUT_FIELD_WIDTH, "association",
                     buffer_text(&line));
    }
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "data", saga->state);
    output_field_id(cli->out, OUTPUT_FIELD_WIDTH, "instance", &saga->id);
    buffer_clear(&line);
    buffer_printf(&line, "%" PRId64, saga->version);
    output_field(cli->out, OUTPUT_FIELD_WIDTH, "version", buffer_text(&line));
    buffer_free(&line);
    if (shown->steps.nrows > 0)
        fputc('\n', cli->out);
    cli_saga_steps_print(cli, &shown->steps);
}

static void print_deleted(struct cli *cli, const struct saga_deletion *d)
{
    struct buffer line = BUFFER_EMPTY;

    if (cli->quiet)
        return;
    buffer_append_string(&line, "saga '");
    output_safe(&line, text_of(cli->args[2]));
    buffer_append_string(&line, "' of type '");
    output_safe(&line, text_of(cli->args[1]));
    buffer_append_string(&line, "' deleted, with ");
    operator_count(&line, d->deadlines, "deadline");
    buffer_append_string(&line, " and ");
    operator_count(&line, d->steps, "row");
    buffer_append_string(&line, " of step history\n");
    if (d->outbox < 0)
        buffer_append_string(&line, "its staged messages stay in the outbox\n");
    if (d->outbox > 0) {
        operator_count(&line, d->outbox, "message");
        buffer_append_string(&line, " in the outbox, not sent yet, ");
        buffer_append_string(&line, d->outbox > 1 ? "stay" : "stays");
        buffer_append_string(&line,
                             "; moontide outbox lists staged messages\n");
    }
    fwrite(line.data, 1, line.len, cli->out);
    buffer_free(&line);
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    if (operator_is(cli, "list"))
        print_list(cli, call->data);
    else if (operator_is(cli, "show"))
        print_shown(cli, call->data);
    else if (operator_is(cli, "delete"))
        print_deleted(cli, call->data);
    else
        cli_saga_steps_print_ordered(cli, operator_is(cli, "confirm"),
                                     call->data);
}

enum status cli_sagas(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"type", "id", "step", NULL};

    return operator_run(cli, positional, print_result, diag);
}
