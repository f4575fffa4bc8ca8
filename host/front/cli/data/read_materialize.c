#include "front/cli/data/read_materialize.h"

#include "app/application.h"
#include "app/ops/replay/materialize.h"
#include "app/ops/replay/state_diff.h"
#include "base/result.h"
#include "front/cli/data/read_table.h"
#include "front/cli/progress.h"

#include <inttypes.h>

static void show_progress(void *arg, int64_t done, int64_t total)
{
    progress_part(arg, done, total);
}

/* --- JSON ---------------------------------------------------------------- */

static void write_difference(void *items, struct text path, struct text stored,
                             struct text computed)
{
    struct result r;

    buffer_append_string(items, ((struct buffer *)items)->len > 0 ? "," : "");
    r = result_begin(items);
    result_text(&r, "path", path);
    result_json(&r, "stored", stored);
    result_json(&r, "computed", computed);
    result_end(&r);
}

static void print_json(struct cli *cli, struct text key,
                       const struct materialized *result)
{
    struct buffer out = BUFFER_EMPTY, list = BUFFER_EMPTY;
    struct result r = result_begin(&out);

    result_text(&r, "key", key);
    result_json(&r, "state", result->state);
    result_integer(&r, "position", result->position);
    result_integer(&r, "messages", result->messages);
    result_json(&r, "stored", result->stored.state);
    result_integer(&r, "stored_position", result->stored_position);
    result_bool(&r, "compared", result->incomparable == NULL);
    result_string(&r, "reason", result->incomparable);
    if (result->incomparable == NULL)
        state_diff_row(&result->stored, &result->expected, write_difference,
                       &list);
    if (result_member(&r, "differences", "any", false))
        buffer_printf(&out, "[%s]", buffer_text(&list).data);
    result_end(&r);
    fprintf(cli->out, "[%s]\n", out.data);
    buffer_free(&list);
    buffer_free(&out);
}

/* --- text ----------------------------------------------------------------- */

static void add_difference(void *arg, struct text path, struct text stored,
                           struct text computed)
{
    struct output_table *table = arg;

    output_cell(table, path.len > 0 ? path : text_of("(whole state)"));
    output_cell(table, stored.data != NULL ? stored : text_of("(absent)"));
    output_cell(table, computed.data != NULL ? computed : text_of("(absent)"));
}

static void print_differences(struct cli *cli,
                              const struct materialized *result)
{
    const char *const headings[] = {"member", "stored", "computed", NULL};
    struct output_table table = {.ncolumns = 0};

    output_table_begin(&table, headings, cli->color_out);
    state_diff_row(&result->stored, &result->expected, add_difference, &table);
    output_table_end(&table, cli->out);
}

static void print_text(struct cli *cli, const struct declaration *declaration,
                       struct text key, const struct materialized *result)
{
    bool fits = materialized_fits(result);
    struct read_table table;

    if (result->state.data != NULL) {
        read_table_begin(&table, declaration, cli->color_out);
        read_table_row(&table, key, result->state);
        read_table_end(&table, cli->out);
    }
    if (!fits) {
        fputs(result->state.data != NULL ? "\n" : "", cli->out);
        print_differences(cli, result);
    }
    if (cli->quiet)
        return;
    fprintf(cli->err,
            "computed from %" PRId64 " %s up to position %" PRId64 "; ",
            result->messages, result->messages == 1 ? "message" : "messages",
            result->position);
    if (result->incomparable != NULL)
        fprintf(cli->err, "not compared with the stored state: %s\n",
                result->incomparable);
    else
        fprintf(cli->err, "the stored state %s at position %" PRId64 "\n",
                fits ? "is the same" : "differs", result->stored_position);
}

static enum status verdict(const struct declaration *declaration,
                           const char *key, const struct materialized *result,
                           struct diag *diag)
{
    if (!materialized_fits(result))
        return diag_set(diag, STATUS_REFUSED,
                        "the read model '%.255s' of projection '%s' does not "
                        "match its messages up to position %" PRId64
                        "; rebuild it with `moontide rebuild %s --key`",
                        key, declaration->name, result->stored_position,
                        declaration->name);
    if (result->state.data == NULL)
        return diag_set(diag, STATUS_FAILED,
                        "the messages of projection '%s' produce no read model "
                        "with the key '%.255s'",
                        declaration->name, key);
    return STATUS_OK;
}

enum status read_materialize(struct cli *cli, struct application *app,
                             const struct declaration *declaration,
                             struct diag *diag)
{
    struct progress progress;
    const struct materialize_request request = {
        .declaration = declaration,
        .key = text_of(cli->args[1]),
        .progress = show_progress,
        .arg = &progress,
    };
    struct materialized result;
    enum status status;

    progress_start(&progress, cli, "positions");
    status = materialize(app, &request, &result, diag);
    progress_end(&progress);
    if (status != STATUS_OK)
        return status;
    if (cli->json)
        print_json(cli, request.key, &result);
    else
        print_text(cli, declaration, request.key, &result);
    status = verdict(declaration, cli->args[1], &result, diag);
    materialized_free(&result);
    return status;
}
