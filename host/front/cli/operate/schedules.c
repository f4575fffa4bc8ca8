#include "front/cli/operate/schedules.h"

#include "feature/jobs/op_schedules.h"
#include "front/cli/operator.h"
#include "front/cli/output.h"

#include <inttypes.h>

static void add_time(struct output_table *table, int64_t time)
{
    char text[CLOCK_TEXT_SIZE];

    clock_format(time, text);
    memcpy(strchr(text, '.'), "Z", 2);
    output_cell_string(table, time != 0 ? text : "-");
}

static void print_table(FILE *out, bool color, const struct status_intake *list)
{
    static const char *const headings[] = {
        "schedule", "state", "timing", "emits", "last", "next", NULL};
    const size_t before_next = 5;
    struct output_table table;

    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < list->nschedules; i++) {
        const struct schedule_row *row = &list->schedules[i].row;

        output_cell_string(&table, row->name);
        output_cell_string(&table, list->schedules[i].state);
        output_cell_string(&table, row->timing);
        output_cell_string(&table, row->type);
        add_time(&table, row->last_at);
        add_time(&table, row->next_at);
        for (size_t n = 1; n < list->schedules[i].ntimes; n++) {
            for (size_t column = 0; column < before_next; column++)
                output_cell_string(&table, "");
            add_time(&table, list->schedules[i].times[n]);
        }
    }
    output_table_end(&table, out);
}

void schedules_print_status(FILE *out, bool color,
                            const struct status_intake *intake)
{
    const int64_t *count = intake->requests.count;

    if (intake->nschedules > 0) {
        fputc('\n', out);
        print_table(out, color, intake);
    }
    if (count[REQUEST_PENDING] + count[REQUEST_BLOCKED] +
            count[REQUEST_FAILED] >
        0)
        fprintf(out,
                "\njob requests: %" PRId64 " pending, %" PRId64
                " blocked, %" PRId64 " failed\n",
                count[REQUEST_PENDING], count[REQUEST_BLOCKED],
                count[REQUEST_FAILED]);
}

static void print_list(struct cli *cli,
                       const struct op_schedules_result *result)
{
    if (result->list.nschedules > 0)
        print_table(cli->out, cli->color_out, &result->list);
    else if (!cli->quiet)
        fputs("no schedules\n", cli->err);
    for (size_t i = 0; i < result->list.nschedules; i++) {
        const struct schedule_row *row = &result->list.schedules[i].row;

        output_field(cli->out, (int)strlen(row->name) + 2, row->name,
                     text_of(row->error));
    }
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct op_schedules_result *result = call->data;
    const char *name = op_text(call, "name");
    char id[UUID_TEXT_LEN + 1];

    uuid_format(&result->event_id, id);
    if (operator_is(cli, "list"))
        print_list(cli, result);
    else if (cli->quiet)
        return;
    else if (operator_is(cli, "run"))
        fprintf(cli->out, "schedule '%s' emitted the event %s\n", name, id);
    else if (operator_is(cli, "delete"))
        fprintf(cli->out, "schedule '%s' is deleted\n", name);
    else
        fprintf(cli->out, "schedule '%s' is %s%s\n", name,
                result->changed ? "" : "already ",
                operator_is(cli, "pause") ? "paused" : "running");
}

enum status cli_schedules(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"name", NULL};

    return operator_run(cli, positional, print_result, diag);
}
