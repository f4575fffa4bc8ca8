#include "front/cli/operate/activity_print.h"

#include "app/activity.h"
#include "front/cli/output.h"

#include <inttypes.h>

static void end_cell(struct output_table *table, struct buffer *cell)
{
    output_cell_string(table, cell->len > 0 ? cell->data : "-");
    buffer_clear(cell);
}

static void add_row(struct output_table *table, const struct activity *a)
{
    struct buffer cell = BUFFER_EMPTY;

    output_cell_string(table, a->consumer);
    output_cell_int64(table, a->items[METER_MESSAGES]);
    output_duration(&cell, activity_time(a));
    end_cell(table, &cell);
    for (int phase = 0; phase < METER_PHASES; phase++) {
        buffer_printf(&cell, "%d %%", activity_percent(a, a->items[phase]));
        end_cell(table, &cell);
    }
    if (activity_round_trips(a) >= 0)
        buffer_printf(&cell, "%.2f", activity_round_trips(a));
    end_cell(table, &cell);
    output_cell_int64(table, a->items[METER_CONFLICTS]);
    if (a->key != NULL)
        buffer_printf(&cell, "%s (%d %%)", a->key, activity_key_percent(a));
    else if (a->busiest.messages > 0)
        buffer_printf(&cell, "that of position %" PRId64 " (%d %%)",
                      a->busiest.position, activity_key_percent(a));
    end_cell(table, &cell);
    buffer_free(&cell);
}

static void print_lock(FILE *out, const struct activity *a)
{
    struct buffer line = BUFFER_EMPTY;

    output_safe(&line, text_of(a->consumer));
    buffer_append_string(&line, " waited ");
    output_duration(&line, a->holder_age_us);
    buffer_append_string(&line, " ago for a lock held by ");
    output_safe(&line, text_of(a->holder));
    fprintf(out, "%s\n", line.data);
    buffer_free(&line);
}

void activity_print(FILE *out, bool color, const struct status_report *report)
{
    static const char *const headings[] = {
        "last minute", ">messages",  ">time",       ">lua",
        ">database",   ">services",  ">locks",      ">host",
        ">trips/msg",  ">conflicts", "busiest key", NULL};
    struct output_table table;

    if (report->nactivity == 0)
        return;
    fputc('\n', out);
    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < report->nactivity; i++)
        add_row(&table, &report->activity[i]);
    output_table_end(&table, out);
    for (size_t i = 0; i < report->nactivity; i++)
        if (report->activity[i].holder != NULL)
            print_lock(out, &report->activity[i]);
}
