#include "app/ops/read/live_fields.h"
#include "app/ops/read/op_read_models.h"
#include "base/system.h"
#include "front/cli/data/read_history.h"
#include "front/cli/data/read_materialize.h"
#include "front/cli/data/read_table.h"
#include "front/cli/operator.h"

#include <inttypes.h>

struct reader {
    struct cli *cli;
    const struct op_call *call;
    const struct declaration *declaration;
    struct read_progress progress;
    struct arena arena;
    struct read_table table;
    int64_t count;
};

/* --- one read model ------------------------------------------------------ */

static void write_json(struct reader *reader, struct text key,
                       struct text state)
{
    struct buffer out = BUFFER_EMPTY;

    fputs(reader->count > 1 ? ",\n" : "[", reader->cli->out);
    op_read_add(&out, &reader->progress, key, state);
    fwrite(out.data, 1, out.len, reader->cli->out);
    buffer_free(&out);
}

static enum status on_read_model(void *arg, struct text key, struct text state,
                                 struct diag *diag)
{
    struct reader *reader = arg;

    reader->count++;
    if (reader->cli->json) {
        write_json(reader, key, state);
        if (ferror(reader->cli->out) != 0)
            return cli_flush(reader->cli, diag);
    } else {
        read_table_row(&reader->table, key, state);
    }
    return STATUS_OK;
}

/* --- all results ---------------------------------------------------------- */

static bool has_run(const struct reader *reader)
{
    for (int p = 0; p < reader->progress.app->settings->partitions; p++)
        if (reader->progress.partitions[p].checkpoint > 0)
            return true;
    return false;
}

static enum status read_all(struct reader *reader, struct application *app,
                            const struct read_model_request *request,
                            struct diag *diag)
{
    struct read_model_request live = *request;
    enum status status = db_begin_read(app->db, diag);

    if (status != STATUS_OK)
        return status;
    status = read_progress_load(&reader->progress, app, request->declaration,
                                &reader->arena, diag);
    if (status == STATUS_OK)
        status = op_read_check_replay(reader->call, &reader->progress, diag);
    if (status == STATUS_OK)
        status = live_fields_adapt(app, &live, &reader->arena, diag);
    if (status == STATUS_OK)
        status = cli_given(reader->cli, "count")
                     ? read_model_count(app->db, &live, &reader->count, diag)
                     : read_model_read(app->db, &live, on_read_model, reader,
                                       diag);
    db_rollback(app->db);
    if (status != STATUS_OK && status != STATUS_REFUSED)
        status = read_model_explain(app->db, request->declaration,
                                    has_run(reader), status, diag);
    return status;
}

static enum status print_all(struct reader *reader, struct application *app,
                             const struct read_model_request *request,
                             struct diag *diag)
{
    struct cli *cli = reader->cli;
    enum status status;

    if (cli_given(cli, "count")) {
        status = read_all(reader, app, request, diag);
        if (status == STATUS_OK)
            fprintf(cli->out,
                    cli->json ? "{\"total\":%" PRId64 "}\n" : "%" PRId64 "\n",
                    reader->count);
        return status;
    }
    if (!cli->json)
        read_table_begin(&reader->table, reader->declaration, cli->color_out);
    status = read_all(reader, app, request, diag);
    if (cli->json && reader->count > 0)
        fputs("]\n", cli->out);
    else if (cli->json && status == STATUS_OK)
        fputs("[]\n", cli->out);
    else if (status == STATUS_OK && reader->count > 0)
        read_table_end(&reader->table, cli->out);
    else if (!cli->json)
        read_table_free(&reader->table);
    if (status == STATUS_OK && reader->count == 0 && request->key != NULL)
        return diag_set(diag, STATUS_FAILED,
                        "projection '%s' has no read model with the key "
                        "'%.255s'",
                        request->declaration->name, request->key);
    if (status == STATUS_OK && reader->count == 0 && !cli->json && !cli->quiet)
        fprintf(cli->err, "no read models\n");
    return status;
}

/* --- the command line ---------------------------------------------------- */

static enum status wait_for_position(struct reader *reader,
                                     struct application *app,
                                     const struct op_call *call,
                                     struct diag *diag)
{
    int64_t began = clock_monotonic();

    for (;;) {
        int64_t waited = clock_monotonic() - began;
        bool ready = false;
        enum status status = read_progress_load(
            &reader->progress, app, reader->declaration, &reader->arena, diag);

        if (status == STATUS_OK)
            status = op_read_ready(call, &reader->progress, waited, &ready,
                                   diag);
        if (status != STATUS_OK || ready)
            return status;
        arena_reset(&reader->arena);
        system_sleep(read_progress_interval(waited));
    }
}

static enum status read_projection(struct cli *cli, struct application *app,
                                   const struct op_call *call,
                                   struct diag *diag)
{
    const struct op_read *read = call->data;
    struct read_model_request request = read->request;
    struct reader reader = {.cli = cli, .call = call};
    enum status status = op_read_projection(app->script, cli->args[0],
                                            &reader.declaration, diag);

    request.declaration = reader.declaration;
    if (!cli_given(cli, "limit"))
        request.limit = 0;
    if (status == STATUS_OK && cli_given(cli, "wait"))
        status = wait_for_position(&reader, app, call, diag);
    if (status == STATUS_OK)
        status = cli_given(cli, "materialize")
                     ? read_materialize(cli, app, reader.declaration, diag)
                     : print_all(&reader, app, &request, diag);
    arena_free(&reader.arena);
    return status;
}

static enum status check_materialize(const struct cli *cli, struct diag *diag)
{
    if (cli->nargs < 2)
        return diag_set(
            diag, STATUS_USAGE,
            "--materialize computes one read model: specify its key");
    if (cli_given(cli, "where") || cli_given(cli, "order") ||
        cli_given(cli, "limit") || cli_given(cli, "count"))
        return diag_set(
            diag, STATUS_USAGE,
            "--materialize computes one read model: --where, "
            "--order and --limit cannot be combined with it, nor can --count");
    return STATUS_OK;
}

enum status cli_read(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"projection", "key", NULL};
    struct application app;
    struct op_call call;
    enum status status;

    if (read_history_wanted(cli))
        return read_history(cli, diag);
    status = operator_begin(cli, positional, &call, diag);
    if (status == STATUS_OK && cli_given(cli, "materialize"))
        status = check_materialize(cli, diag);
    if (status == STATUS_OK)
        status = cli_open(cli, APPLICATION_READ_ONLY | APPLICATION_SCRIPTS,
                          &app, diag);
    if (status == STATUS_OK) {
        status = read_projection(cli, &app, &call, diag);
        application_close(&app);
    }
    op_end(&call);
    return status;
}
