#include "front/cli/operate/jobs.h"

#include "front/cli/operator.h"
#include "front/cli/output.h"

static void age_cell(struct output_table *table, int64_t time, int64_t now)
{
    struct buffer age = BUFFER_EMPTY;

    if (time != 0)
        output_duration(&age, now > time ? now - time : 0);
    output_cell(table, buffer_text(&age));
    buffer_free(&age);
}

void jobs_print_counts(FILE *out, bool color, const struct job_counts *counts,
                       int64_t now)
{
    static const char *const headings[] = {"jobs of", ">pending", ">running",
                                           ">failed", ">blocked", ">scheduled",
                                           ">oldest", NULL};
    struct output_table table;

    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < counts->count; i++) {
        const struct job_count *count = &counts->items[i];

        output_cell_string(&table, count->listener);
        output_cell_int64(&table, count->pending);
        output_cell_int64(&table, count->running);
        output_cell_int64(&table, count->failed);
        output_cell_int64(&table, count->blocked);
        output_cell_int64(&table, count->scheduled);
        age_cell(&table, count->oldest_at, now);
    }
    output_table_end(&table, out);
}

static void print_counts(struct cli *cli, const struct op_call *call)
{
    jobs_print_counts(cli->out, cli->color_out, call->data,
                      clock_now(call->env.clock));
}

enum status cli_jobs(struct cli *cli, struct diag *diag)
{
    const bool names_listener = operator_is(cli, "replay") ||
                                operator_is(cli, "pause") ||
                                operator_is(cli, "resume");
    const char *const positional[] = {names_listener ? "listener" : "id", NULL};

    return operator_run(cli, positional,
                        operator_is(cli, "counts") ? print_counts : NULL, diag);
}
