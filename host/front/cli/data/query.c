#include "base/json.h"
#include "front/cli/operator.h"
#include "front/cli/output.h"

/* The headings are the members of the first row. */
static const char *const *
headings_of(struct json_value row, struct arena *arena, struct buffer *scratch)
{
    struct json_members members = json_members_of(row);
    const char **headings = NULL;
    struct text name;

    for (size_t count = 0;; count++) {
        const bool more = json_members_next(&members, scratch, &name, &row);

        headings = arena_grow(arena, headings, count, sizeof(*headings));
        headings[count] = more ? arena_string(arena, name) : NULL;
        if (!more)
            return headings;
    }
}

static void add_row(struct output_table *table, struct json_value row,
                    struct buffer *scratch)
{
    struct json_members members = json_members_of(row);
    struct json_value value;
    struct text name;

    while (json_members_next(&members, scratch, &name, &value)) {
        buffer_clear(scratch);
        if (value.kind == JSON_STRING)
            json_decode_string(value, scratch);
        else if (value.kind != JSON_NULL)
            buffer_append_text(scratch, value.raw);
        output_cell(table, buffer_text(scratch));
    }
}

static void print_behind(struct cli *cli, struct json_value list)
{
    struct json_members items = json_members_of(list);
    struct json_value item, listener, state;

    while (json_items_next(&items, &item))
        if (json_find(item, TEXT_LITERAL("listener"), &listener) &&
            json_find(item, TEXT_LITERAL("state"), &state))
            fprintf(cli->err,
                    "the rows may lack the work of listener " TEXT_FORMAT
                    ", whose state is " TEXT_FORMAT "\n",
                    TEXT_ARGS(listener.raw), TEXT_ARGS(state.raw));
}

static void print_rows(struct cli *cli, const struct op_call *call)
{
    struct json_members members = json_members_of(
                            json_first(buffer_text(&call->json))),
                        rows;
    struct arena arena = ARENA_EMPTY;
    struct buffer scratch = BUFFER_EMPTY;
    struct output_table table;
    struct json_value value;
    struct text name;
    size_t count = 0;

    (void)json_members_next(&members, &scratch, &name, &value);
    for (rows = json_members_of(value); json_items_next(&rows, &value);
         count++) {
        if (count == 0)
            output_table_begin(&table, headings_of(value, &arena, &scratch),
                               cli->color_out);
        add_row(&table, value, &scratch);
    }
    if (count > 0)
        output_table_end(&table, cli->out);
    else if (!cli->quiet)
        fputs("no rows\n", cli->err);
    if (json_members_next(&members, &scratch, &name, &value) &&
        value.kind == JSON_TRUE)
        fprintf(
            cli->err,
            "only the first %zu rows; page by an argument, or raise max_rows\n",
            count);
    if (json_members_next(&members, &scratch, &name, &value))
        print_behind(cli, value);
    buffer_free(&scratch);
    arena_free(&arena);
}

enum status cli_query(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"query", "args", NULL};

    return operator_run(cli, positional, print_rows, diag);
}
