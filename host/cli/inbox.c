#include "cli/operator.h"
#include "cli/output.h"
#include "ops/op_inbox.h"

#include <inttypes.h>

static void print_list(struct cli *cli, const struct inbox_letters *letters,
                       int64_t now)
{
    static const char *const headings[] = {"id",     "inbox",  ">age",
                                           ">bytes", "reason", NULL};
    struct output_table table;

    if (letters->count == 0) {
        if (!cli->quiet)
            fputs("no dead letters\n", cli->err);
        return;
    }
    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < letters->count; i++) {
        const struct inbox_letter *letter = &letters->items[i];
        struct buffer age = BUFFER_EMPTY;
        char id[UUID_TEXT_LEN + 1];

        uuid_format(&letter->id, id);
        output_duration(&age, now - letter->received_at);
        output_cell_string(&table, id);
        output_cell_string(&table, letter->inbox);
        output_cell(&table, buffer_text(&age));
        output_cell_int64(&table, letter->size);
        output_cell_string(&table, letter->reason);
        buffer_free(&age);
    }
    output_table_end(&table, cli->out);
    if (letters->more && !cli->quiet)
        fprintf(cli->err, "the first %zu; --limit shows more\n",
                letters->count);
}

static void print_letter(FILE *out, const struct inbox_letter *letter,
                         const struct wire_message *message)
{
    const int width = OUTPUT_FIELD_WIDTH;

    output_field_id(out, width, "id", &letter->id);
    output_field(out, width, "inbox", text_of(letter->inbox));
    output_field_time(out, width, "received at", letter->received_at);
    output_field(out, width, "reason", text_of(letter->reason));
    output_field_trace(out, width, letter->trace);
    output_field(out, width, "position", message->position);
    output_field(out, width, "key", message->key);
    for (size_t i = 0; i < message->header_count; i++) {
        struct buffer line = BUFFER_EMPTY;

        buffer_append_text(&line, message->headers[i].name);
        buffer_append_string(&line, ": ");
        buffer_append_text(&line, message->headers[i].value);
        output_field(out, width, "header", buffer_text(&line));
        buffer_free(&line);
    }
    if (message->tombstone)
        output_field(out, width, "tombstone", TEXT_LITERAL("yes"));
    output_field(out, width, "body", message->body);
}

static void print_changed(struct cli *cli, const struct op_inbox_result *result)
{
    struct buffer line = BUFFER_EMPTY;

    operator_count(&line, result->changed, "dead letter");
    buffer_append_string(&line,
                         operator_is(cli, "retry") ? " accepted" : " deleted");
    if (result->refused > 0)
        buffer_printf(&line,
                      ", %" PRId64 " refused again; moontide inbox shows why",
                      result->refused);
    fprintf(cli->out, "%s\n", line.data);
    buffer_free(&line);
}

static bool names_inbox(const struct cli *cli)
{
    return operator_is(cli, "pause") || operator_is(cli, "resume");
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct op_inbox_result *result = call->data;

    if (operator_is(cli, "list"))
        print_list(cli, &result->letters, clock_now(call->env.clock));
    else if (operator_is(cli, "show"))
        print_letter(cli->out, result->letters.items, &result->message);
    else if (!cli->quiet && names_inbox(cli))
        fprintf(cli->out, "inbox '%s' is %s%s\n", op_text(call, "inbox"),
                result->changed ? "" : "already ",
                operator_is(cli, "pause") ? "paused" : "running");
    else if (!cli->quiet)
        print_changed(cli, result);
}

enum status cli_inbox(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"id", NULL};
    static const char *const inbox[] = {"inbox", NULL};

    return operator_run(cli, names_inbox(cli) ? inbox : positional,
                        print_result, diag);
}
