#include "cli/operator.h"
#include "cli/output.h"
#include "ops/op_outbox.h"

#define FIELD_WIDTH 16

static void print_table(struct cli *cli, const struct outbox_rows *rows,
                        int64_t now)
{
    static const char *const headings[] = {
        "publisher", "type", "key", "status", ">age", "event id", NULL};
    struct output_table table;

    if (rows->count == 0) {
        if (!cli->quiet)
            fputs("no staged messages\n", cli->err);
        return;
    }
    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < rows->count; i++) {
        const struct outbox_row *row = &rows->items[i];
        struct buffer age = BUFFER_EMPTY;

        output_duration(&age, now - row->created_at);
        output_cell_string(&table, row->route);
        output_cell_string(&table, row->type);
        output_cell_string(&table,
                           row->ordering_key != NULL ? row->ordering_key : "");
        output_cell_string(&table, row->status);
        output_cell(&table, buffer_text(&age));
        output_cell_string(&table, row->event_id);
        buffer_free(&age);
    }
    output_table_end(&table, cli->out);
    if (rows->more && !cli->quiet)
        fprintf(cli->err, "the first %zu; --limit shows more\n", rows->count);
}

static void print_field(struct cli *cli, const char *name, const char *value)
{
    output_field(cli->out, FIELD_WIDTH, name, text_of(value));
}

static void print_time(struct cli *cli, const char *name, int64_t time)
{
    if (time != 0)
        output_field_time(cli->out, FIELD_WIDTH, name, time);
}

static void print_whole(struct cli *cli, const struct outbox_row *row)
{
    print_field(cli, "publisher", row->route);
    print_field(cli, "type", row->type);
    print_field(cli, "event id", row->event_id);
    print_field(cli, "status", row->status);
    print_field(cli, "ordering key", row->ordering_key);
    print_field(cli, "tenant id", row->tenant_id);
    print_field(cli, "execution id", row->execution_id);
    print_field(cli, "correlation id", row->correlation_id);
    print_field(cli, "causation id", row->causation_id);
    print_field(cli, "metadata", row->metadata);
    print_time(cli, "occurred at", row->occurred_at);
    print_time(cli, "staged at", row->created_at);
    if (strcmp(row->status, "scheduled") == 0)
        print_time(cli, "due at", row->available_at);
    print_time(cli, "published at", row->published_at);
    print_field(cli, "last error", row->last_error);
    print_field(cli, "payload", row->payload);
}

static void print_foreign(struct cli *cli, const struct outbox_rows *rows)
{
    static const char *const headings[] = {"row",       "publisher",  "status",
                                           ">attempts", "last error", NULL};
    struct output_table table;

    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < rows->count; i++) {
        const struct outbox_row *row = &rows->items[i];

        output_cell_string(&table, row->id);
        output_cell_string(&table, row->route);
        output_cell_string(&table, row->status);
        output_cell_int64(&table, row->attempts);
        output_cell_string(&table,
                           row->last_error != NULL ? row->last_error : "");
    }
    output_table_end(&table, cli->out);
    if (rows->more && !cli->quiet)
        fprintf(cli->err, "the first %zu; --limit shows more\n", rows->count);
}

static bool names_publisher(const struct cli *cli)
{
    return operator_is(cli, "pause") || operator_is(cli, "resume");
}

static void print_changed(struct cli *cli, const struct op_call *call)
{
    int64_t count = *(const int64_t *)call->data;
    struct buffer line = BUFFER_EMPTY;

    if (names_publisher(cli)) {
        buffer_printf(&line, "publisher '%s' is %s%s",
                      op_text(call, "publisher"), count == 0 ? "already " : "",
                      operator_is(cli, "pause") ? "paused" : "running");
    } else if (count == 0) {
        const char *status = op_text(call, "status");

        buffer_printf(&line, "no %s message matches: nothing changed",
                      status != NULL ? status : "parked");
    } else {
        operator_count(&line, count, "message");
        buffer_append_string(&line, operator_is(cli, "retry") ? " pending again"
                                                              : " deleted");
    }
    if (!cli->quiet)
        fprintf(cli->out, "%s\n", line.data);
    buffer_free(&line);
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct outbox_rows *rows = call->data;

    if (operator_is(cli, "list") && op_text(call, "from") != NULL) {
        print_foreign(cli, rows);
    } else if (operator_is(cli, "list")) {
        print_table(cli, rows, clock_now(call->env.clock));
    } else if (operator_is(cli, "show")) {
        for (size_t i = 0; i < rows->count; i++) {
            fputs(i > 0 ? "\n" : "", cli->out);
            print_whole(cli, &rows->items[i]);
        }
    } else {
        print_changed(cli, call);
    }
}

enum status cli_outbox(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"id", NULL};
    static const char *const publisher[] = {"publisher", NULL};

    return operator_run(cli, names_publisher(cli) ? publisher : positional,
                        print_result, diag);
}
