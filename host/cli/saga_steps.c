#include "cli/saga_steps.h"

#include "base/clock.h"
#include "cli/output.h"
#include "model/saga/saga_step_operate.h"

#include <string.h>

static void cell_time(struct output_table *table, int64_t at)
{
    char text[CLOCK_TEXT_SIZE] = "";

    if (at != 0)
        clock_format(at, text);
    output_cell_string(table, text);
}

static void cell_id(struct output_table *table, const struct uuid *id)
{
    char text[UUID_TEXT_LEN + 1];

    uuid_format(id, text);
    output_cell_string(table, text);
}

/* Prints the ids that identify each message in the outbox and in its reply.
 * They have their own table, because the table of steps is already wide. */
static void print_ids(const struct cli *cli, const struct saga_steps *steps)
{
    static const char *const headings[] = {"step", ">round", "command id",
                                           "compensation id", NULL};
    struct output_table table;

    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < steps->nrows; i++) {
        const struct saga_step_row *row = &steps->rows[i];

        output_cell(&table, row->name);
        output_cell_int64(&table, row->round);
        cell_id(&table, &row->command_id);
        if (row->has_compensation_id)
            cell_id(&table, &row->compensation_id);
        else
            output_cell_string(&table, "");
    }
    output_table_end(&table, cli->out);
}

void cli_saga_steps_print(struct cli *cli, const struct saga_steps *steps)
{
    static const char *const headings[] = {
        "step",     ">round",      "state",        ">sends", "sent at",
        "answered", "compensated", "reply due at", "reason", NULL};
    struct output_table table;

    if (steps->nrows == 0)
        return;
    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < steps->nrows; i++) {
        const struct saga_step_row *row = &steps->rows[i];

        output_cell(&table, row->name);
        output_cell_int64(&table, row->round);
        output_cell_string(&table, saga_step_state_word(row->state));
        output_cell_int64(&table, row->sends + row->compensation_sends);
        cell_time(&table, row->sent_at);
        cell_time(&table, row->answered_at);
        cell_time(&table, row->compensated_at);
        cell_time(&table, row->deadline_at);
        output_cell(&table,
                    row->reason.data != NULL ? row->reason : TEXT_LITERAL(""));
    }
    output_table_end(&table, cli->out);
    fputc('\n', cli->out);
    print_ids(cli, steps);
}

void cli_saga_steps_print_ordered(struct cli *cli, bool confirm,
                                  const struct saga_step_row *row)
{
    struct buffer safe = BUFFER_EMPTY;
    bool back = row->has_compensation_id;

    if (!cli->quiet) {
        output_safe(&safe, row->name);
        fprintf(cli->out,
                "the %s of step '%s' %s by the host that owns the saga, or the "
                "next host to start\n",
                back ? "compensation" : "command", safe.data,
                confirm ? "will be marked as done" : "will be resent");
    }
    buffer_free(&safe);
}
