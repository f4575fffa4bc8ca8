#include "front/cli/data/read_history.h"

#include "app/ops/read/op_history.h"
#include "front/cli/data/read_table.h"
#include "front/cli/operator.h"
#include "front/cli/output.h"

#include <inttypes.h>

/* Longer values are shortened in text output. */
/* The options that are arguments of the operations, under the same names. */
static const char *const arguments[] = {"at",      "after", "last",
                                        "partial", "limit", NULL};

bool read_history_wanted(const struct cli *cli)
{
    bool wanted = cli_given(cli, "history");

    for (size_t i = 0; arguments[i] != NULL; i++)
        wanted |= strcmp(arguments[i], "limit") != 0 &&
                  cli_given(cli, arguments[i]);
    return wanted;
}

static void append_entry(struct buffer *out, const struct history_entry *entry)
{
    char time[CLOCK_TEXT_SIZE];

    clock_format(entry->time_us, time);
    buffer_printf(out, "%" PRId64 "  %s  ", entry->position, time);
    output_safe(out, entry->type);
    buffer_printf(out, "  %s", entry->outcome);
    if (entry->status != NULL)
        buffer_printf(out, " (%s)", entry->status);
    else if (entry->pending)
        buffer_append_string(out, " (not applied yet)");
    if (entry->reason != NULL) {
        buffer_append_string(out, "\n    ");
        output_safe(out, text_of(entry->reason));
    }
    for (size_t i = 0; i < entry->nchanges; i++) {
        const struct history_change *change = &entry->changes[i];

        buffer_append_string(out, "\n    ");
        output_safe(out, change->path.len > 0 ? change->path
                                              : TEXT_LITERAL("(whole state)"));
        buffer_append_string(out, ": ");
        output_value(out, change->before);
        buffer_append_string(out, " -> ");
        output_value(out, change->after);
    }
    buffer_append_char(out, '\n');
}

static void print_history(struct cli *cli, const struct op_history *data)
{
    struct buffer out = BUFFER_EMPTY;

    for (size_t i = 0; i < data->count; i++)
        append_entry(&out, &data->entries[i]);
    fwrite(buffer_text(&out).data, 1, out.len, cli->out);
    buffer_free(&out);
    fflush(cli->out);
    if (cli->quiet)
        return;
    if (data->count == 0)
        fputs("no events\n", cli->err);
    if (data->history.more)
        fprintf(cli->err, "more events follow; use --after %" PRId64 "\n",
                data->history.position);
}

static void print_state(struct cli *cli, const struct key_history *h)
{
    char time[CLOCK_TEXT_SIZE];
    struct read_table table;

    read_table_begin(&table, h->declaration, cli->color_out);
    read_table_row(&table, h->key, h->state);
    read_table_end(&table, cli->out);
    fflush(cli->out);
    clock_format(h->time_us, time);
    if (!cli->quiet)
        fprintf(cli->err, "after the event at position %" PRId64 " (%s)\n",
                h->position, time);
}

static enum status print(struct cli *cli, const struct op_call *call,
                         struct diag *diag)
{
    const struct op_history *data = call->data;
    const struct key_history *h = &data->history;
    bool lists = cli_given(cli, "history");

    /* Like `read` without --at, a state is printed in an array. */
    if (cli->json)
        fprintf(cli->out, lists ? "%s\n" : "[%s]\n", call->json.data);
    else if (lists)
        print_history(cli, data);
    else
        print_state(cli, h);
    if (!cli->json)
        operator_print_notes(cli->err, &h->notes);
    if (h->position > 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_FAILED,
                    "projection '%s' has no events for the key '%.*s'%s",
                    h->declaration->name, TEXT_ARGS(h->key),
                    cli_given(cli, "at") ? " up to that point" : "");
}

static enum status check_options(const struct cli *cli, struct diag *diag)
{
    static const char *const others[] = {
        "where",       "order", "wait",         "timeout", "past-dead-letters",
        "materialize", "count", "partial-rows", NULL};

    if (!cli_given(cli, "history") && !cli_given(cli, "at"))
        return diag_set(diag, STATUS_USAGE,
                        "--after, --last and --partial require --history");
    if (cli->nargs < 2)
        return diag_set(
            diag, STATUS_USAGE,
            "--at and --history show one read model: specify its key");
    for (size_t i = 0; others[i] != NULL; i++)
        if (cli_given(cli, others[i]))
            return diag_set(diag, STATUS_USAGE,
                            "--%s cannot be combined with --at or --history",
                            others[i]);
    return STATUS_OK;
}

static enum status take_arguments(const struct cli *cli, struct op_call *call,
                                  struct diag *diag)
{
    enum status status = op_set(call, "projection", text_of(cli->args[0]),
                                diag);

    if (status == STATUS_OK)
        status = op_set(call, "key", text_of(cli->args[1]), diag);
    for (size_t i = 0; status == STATUS_OK && arguments[i] != NULL; i++) {
        const char *name = arguments[i];
        const struct op_param *param = op_param_find(call->op, name);

        if (!cli_given(cli, name))
            continue;
        if (param == NULL)
            return diag_set(diag, STATUS_USAGE, "--%s requires --history",
                            name);
        status = op_set(
            call, name,
            text_of(param->type == OP_FLAG ? "true" : cli_value(cli, name)),
            diag);
    }
    return status == STATUS_OK ? op_check(call, diag) : status;
}

enum status read_history(struct cli *cli, struct diag *diag)
{
    struct application app;
    struct op_call call;
    enum status status = check_options(cli, diag);

    op_begin(&call, &op_history[cli_given(cli, "history") ? OP_HISTORY_LIST
                                                          : OP_HISTORY_AT]);
    call.command_line = true;
    if (status == STATUS_OK)
        status = take_arguments(cli, &call, diag);
    if (status == STATUS_OK)
        status = cli_open(cli, APPLICATION_READ_ONLY | APPLICATION_SCRIPTS,
                          &app, diag);
    if (status == STATUS_OK) {
        status = op_run(&call, &(struct op_context){.app = &app}, diag);
        if (status == STATUS_OK)
            status = print(cli, &call, diag);
        application_close(&app);
    }
    op_end(&call);
    return status;
}
