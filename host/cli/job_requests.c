#include "cli/operator.h"
#include "cli/output.h"
#include "ops/op_job_requests.h"

static void print_list(struct cli *cli,
                       const struct op_job_requests_result *result, int64_t now)
{
    static const char *const headings[] = {"id",   "type",  "status",
                                           ">age", "error", NULL};
    struct output_table table;

    if (result->requests.count == 0) {
        if (!cli->quiet)
            fputs("no job requests\n", cli->err);
        return;
    }
    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < result->requests.count; i++) {
        const struct request *request = &result->requests.items[i];
        struct buffer age = BUFFER_EMPTY;
        char id[UUID_TEXT_LEN + 1];

        uuid_format(&request->id, id);
        output_duration(&age, now > request->requested_at
                                  ? now - request->requested_at
                                  : 0);
        output_cell_string(&table, id);
        output_cell_string(&table, request->type);
        output_cell_string(&table, request_store_statuses[request->status]);
        output_cell(&table, buffer_text(&age));
        output_cell_string(&table,
                           request->error != NULL ? request->error : "");
        buffer_free(&age);
    }
    output_table_end(&table, cli->out);
    if (result->more && !cli->quiet)
        fprintf(cli->err, "the first %zu; --limit shows more\n",
                result->requests.count);
}

static void print_request(FILE *out, const struct request *request)
{
    const int width = OUTPUT_FIELD_WIDTH;

    output_field_id(out, width, "id", &request->id);
    output_field(out, width, "type", text_of(request->type));
    output_field(out, width, "status",
                 text_of(request_store_statuses[request->status]));
    output_field_time(out, width, "requested at", request->requested_at);
    output_field(out, width, "error", text_of(request->error));
    output_field(out, width, "options", request->options);
    output_field(out, width, "payload", request->payload);
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct op_job_requests_result *result = call->data;
    struct buffer count = BUFFER_EMPTY;

    operator_count(&count, result->changed, "job request");
    if (operator_is(cli, "list"))
        print_list(cli, result, clock_now(call->env.clock));
    else if (operator_is(cli, "show"))
        print_request(cli->out, result->requests.items);
    else if (!cli->quiet)
        fprintf(cli->out, "%s %s\n", count.data,
                operator_is(cli, "retry") ? "made pending" : "deleted");
    buffer_free(&count);
}

enum status cli_job_requests(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"id", NULL};

    return operator_run(cli, positional, print_result, diag);
}
