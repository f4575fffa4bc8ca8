#include "feature/copy/copy.h"
#include "app/moved.h"
#include "base/result.h"
#include "front/cli/output.h"
#include "front/cli/progress.h"

static void show(void *arg, const char *table, int64_t rows)
{
    struct progress *progress = arg;
    char what[TABLE_NAME_MAX + 16];

    (void)snprintf(what, sizeof(what), "rows of %s", table);
    progress->what = what;
    progress_show(progress, rows);
    progress->what = "rows";
}

static void item_members(struct result *r, const void *value)
{
    const struct copy_item *item = value;

    result_string(r, "table", item->table.name[COPY_FROM]);
    result_integer(r, "rows", item->table.sum.rows);
}

struct rounded {
    const char *table, *column;
    int64_t values;
};

static struct rounded *list_rounded(struct copy_plan *plan, size_t *count)
{
    struct rounded *list = NULL;

    *count = 0;
    for (size_t i = 0; i < plan->count; i++) {
        const struct copy_table *t = &plan->items[i].table;

        for (size_t k = 0; k < t->count; k++)
            if (t->columns[k].rounded > 0) {
                list = arena_grow(&plan->arena, list, *count, sizeof(*list));
                list[(*count)++] = (struct rounded){
                    t->name[COPY_FROM], t->columns[k].shape[COPY_FROM]->name,
                    t->columns[k].rounded};
            }
    }
    return list;
}

static void rounded_members(struct result *r, const void *value)
{
    const struct rounded *rounded = value;

    result_string(r, "table", rounded->table);
    result_string(r, "column", rounded->column);
    result_integer(r, "values", rounded->values);
}

static void print_json(struct cli *cli, struct copy *copy)
{
    size_t count;
    const struct rounded *rounded = list_rounded(&copy->plan, &count);
    struct buffer out = BUFFER_EMPTY;
    struct result r = result_begin(&out);

    result_bool(&r, "dry_run", copy->dry_run);
    result_bool(&r, "repeated", copy->repeated);
    result_bool(&r, "marked", copy->marked);
    result_list(&r, "tables", RESULT_OF(struct copy_item, item_members),
                copy->plan.items, copy->plan.count);
    result_string(&r, "left_behind", copy->plan.left.data);
    result_list(&r, "rounded", RESULT_OF(struct rounded, rounded_members),
                rounded, count);
    result_end(&r);
    fprintf(cli->out, "%s\n", out.data);
    buffer_free(&out);
}

static void print_text(struct cli *cli, struct copy *copy)
{
    size_t count;
    const struct rounded *rounded = list_rounded(&copy->plan, &count);
    static const char *const headings[] = {"table", "rows", NULL};
    struct output_table table;

    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < copy->plan.count; i++) {
        const struct copy_table *t = &copy->plan.items[i].table;

        if (t->sum.rows == 0)
            continue;
        output_cell_string(&table, t->name[COPY_FROM]);
        output_cell_int64(&table, t->sum.rows);
    }
    output_table_end(&table, cli->out);
    for (size_t i = 0; i < count; i++)
        fprintf(cli->out, "rounded values in %s.%s: %lld\n", rounded[i].table,
                rounded[i].column, (long long)rounded[i].values);
    if (copy->plan.left.len > 0)
        fprintf(cli->out, "left behind: %s\n", copy->plan.left.data);
    fputs(copy->repeated  ? "the target already is this copy\n"
          : copy->dry_run ? "nothing was copied\n"
                          : "copied and verified\n",
          cli->out);
    if (copy->marked)
        fputs("the source is marked as moved; point `database` at the copy\n",
              cli->out);
}

static enum status run(struct cli *cli, struct application *from,
                       const struct settings *target, struct diag *diag)
{
    struct application to;
    struct progress progress;
    struct copy copy = {.from = from,
                        .to = &to,
                        .dry_run = cli_given(cli, "dry-run"),
                        .leaves = cli_given(cli, "leave-behind"),
                        .rounds = cli_given(cli, "round"),
                        .marks = cli_given(cli, "mark-source"),
                        .progress = {show, &progress}};
    struct buffer bundle = BUFFER_EMPTY;
    enum status status;

    script_bundle(from->script, &bundle);
    status = application_load(target, APPLICATION_SCRIPTS, buffer_text(&bundle),
                              &to, diag);
    buffer_free(&bundle);

    if (status != STATUS_OK)
        return status;
    progress_start(&progress, cli, "rows");
    status = copy_run(&copy, diag);
    progress_end(&progress);
    if (status == STATUS_OK && cli->json)
        print_json(cli, &copy);
    else if (status == STATUS_OK && !cli->quiet)
        print_text(cli, &copy);
    if (status == STATUS_OK && !copy.dry_run && !copy.marked)
        fputs("warning: never run a host on the source again, because it would "
              "repeat the copy's messages, jobs and calls; point `database` at "
              "the copy; with --mark-source, hosts refuse the source\n",
              cli->err);
    copy_plan_free(&copy.plan);
    application_close(&to);
    return status;
}

static enum status unmark(struct cli *cli, struct diag *diag)
{
    struct application app;
    bool marked;
    enum status status;

    if (cli_given(cli, "to") || cli_given(cli, "mark-source") ||
        cli_given(cli, "dry-run") || cli_given(cli, "leave-behind") ||
        cli_given(cli, "round"))
        return diag_set(diag, STATUS_USAGE,
                        "--unmark takes no other option of copy; name the "
                        "marked database with --database");
    status = cli_open(cli, APPLICATION_READ_ONLY, &app, diag);
    if (status != STATUS_OK)
        return status;
    status = moved_check(&app, diag);
    marked = status == STATUS_REFUSED;
    if (marked)
        status = moved_set(&app, NULL, false, diag);
    if (status == STATUS_OK && cli->json)
        fprintf(cli->out, "{\"changed\":%d}\n", marked);
    else if (status == STATUS_OK && !cli->quiet)
        fputs(marked ? "removed the mark; run no host on the copy any more\n"
                     : "the database is not marked as moved\n",
              cli->out);
    application_close(&app);
    return status;
}

enum status cli_copy(struct cli *cli, struct diag *diag)
{
    const struct settings_source source = {.config_path = cli->config,
                                           .database = cli_value(cli, "to")};
    struct application from;
    struct settings target;
    enum status status;

    if (cli_given(cli, "unmark"))
        return unmark(cli, diag);
    if (source.database == NULL)
        return diag_set(diag, STATUS_USAGE, "copy needs --to URL");
    status = cli_open(cli, APPLICATION_READ_ONLY | APPLICATION_SCRIPTS, &from,
                      diag);
    if (status != STATUS_OK)
        return status;
    status = settings_load(&source, &target, diag);
    if (status == STATUS_OK) {
        target.features = from.settings->features;
        target.copying = target.schema_create = true;
        status = run(cli, &from, &target, diag);
        settings_free(&target);
    }
    application_close(&from);
    return status;
}
