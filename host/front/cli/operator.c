#include "front/cli/operator.h"

#include "front/cli/deploying.h"
#include "front/cli/output.h"
#include "front/cli/printer.h"
#include "front/cli/progress.h"
#include "front/cli/stop.h"
#include "front/features.h"

#include <assert.h>

/* The nth operation of a subcommand, or NULL after the last. */
static const struct op *op_of(const struct cli_subcommand *subcommand, size_t n)
{
    char name[2 * OP_OPTION_SIZE];

    if (subcommand->ops == NULL)
        return NULL;
    if (subcommand->words == NULL)
        return n == 0 ? features_op_find(subcommand->ops) : NULL;
    if (subcommand->words[n] == NULL)
        return NULL;
    snprintf(name, sizeof(name), "%s.%s", subcommand->ops,
             subcommand->words[n]);
    return features_op_find(name);
}

static void add_option(struct operator_options *options, size_t *count,
                       const struct op_param *param)
{
    char *name = options->names[*count];

    assert(*count < OPERATOR_OPTIONS_MAX);
    op_option_name(param, name);
    for (size_t i = 0; i < *count; i++)
        if (strcmp(options->names[i], name) == 0)
            return;
    options->list[(*count)++] = (struct cli_option){
        .name = name,
        .argument = param->argument,
        .doc = param->doc,
        .repeated = param->repeated,
        .choices = param->choices,
    };
}

const struct cli_option *
operator_options(const struct cli_subcommand *subcommand,
                 struct operator_options *storage)
{
    const struct op *op;
    size_t count = 0;

    for (size_t n = 0; (op = op_of(subcommand, n)) != NULL; n++)
        for (const struct op_param *p = op->params; p->name != NULL; p++)
            if (!p->no_option)
                add_option(storage, &count, p);
    for (const struct cli_option *o = subcommand->options; o->name != NULL;
         o++) {
        assert(count < OPERATOR_OPTIONS_MAX);
        storage->list[count++] = *o;
    }
    storage->list[count].name = NULL;
    return storage->list;
}

bool operator_is(const struct cli *cli, const char *word)
{
    return strcmp(cli->nargs > 0 ? cli->args[0] : cli->subcommand->words[0],
                  word) == 0;
}

static enum status take_options(const struct cli *cli, struct op_call *call,
                                struct diag *diag)
{
    enum status status = STATUS_OK;

    call->command_line = true;
    for (const struct op_param *p = call->op->params;
         status == STATUS_OK && p->name != NULL; p++) {
        char option[OP_OPTION_SIZE];
        const char *value;

        op_option_name(p, option);
        if (p->no_option || !cli_given(cli, option))
            continue;
        if (p->type == OP_FLAG)
            status = op_set(call, p->name, TEXT_LITERAL("true"), diag);
        for (size_t n = 0; status == STATUS_OK &&
                           (value = cli_value_at(cli, option, n)) != NULL;
             n++)
            status = op_set(call, p->name, text_of(value), diag);
    }
    return status;
}

/* Validates the values of the options that the nth action has. */
static enum status check_values(const struct cli *cli, size_t n,
                                struct diag *diag)
{
    struct op_call other;
    enum status status;

    op_begin(&other, op_of(cli->subcommand, n));
    status = take_options(cli, &other, diag);
    op_end(&other);
    return status;
}

/* Returns the parameter of an option, and the first action that has it. NULL
 * for an option of the subcommand itself. */
static const struct op_param *param_of(const struct cli_subcommand *subcommand,
                                       const char *option, size_t *action)
{
    const struct op *op;

    for (*action = 0; (op = op_of(subcommand, *action)) != NULL; ++*action)
        for (const struct op_param *p = op->params; p->name != NULL; p++) {
            char name[OP_OPTION_SIZE];

            op_option_name(p, name);
            if (!p->no_option && strcmp(name, option) == 0)
                return p;
        }
    return NULL;
}

/* Whether the action would change fewer rows if it obeyed the option. Only the
 * stoppable actions change several rows. */
static bool would_narrow(const struct op *op, const struct op_param *param)
{
    if ((op->needs & OP_WRITES) == 0 || param->role == OP_OUTPUT)
        return false;
    return param->role != OP_PAGE_SIZE || (op->needs & OP_STOPPABLE) != 0;
}

/* The actions of a subcommand share its options, so an option that was given
 * may have no effect on this action. */
static enum status check_option(const struct cli *cli,
                                const struct op_call *call, const char *option,
                                struct diag *diag)
{
    const struct cli_subcommand *subcommand = cli->subcommand;
    size_t n;
    const struct op_param *param = param_of(subcommand, option, &n);
    const struct op_param *own = param != NULL
                                     ? op_param_find(call->op, param->name)
                                     : NULL;

    if (own != NULL && own->role == OP_JSON_OUTPUT && !cli->json)
        fprintf(cli->err, "warning: --%s has no effect without --json\n",
                option);
    if (param == NULL || (own != NULL && !own->no_option))
        return STATUS_OK;
    if (param->type == OP_FLAG)
        return diag_set(diag, STATUS_USAGE, "--%s is for %s %s", option,
                        subcommand->name, subcommand->words[n]);
    /* The option only repeats a positional argument. */
    if (own != NULL && op_given(call, own->name) &&
        strcmp(op_text(call, own->name), cli_value(cli, option)) == 0)
        return STATUS_OK;
    if (would_narrow(call->op, param))
        return diag_set(
            diag, STATUS_USAGE,
            "--%s is for %s %s and cannot narrow %s %s: nothing changed",
            option, subcommand->name, subcommand->words[n], subcommand->name,
            cli->args[0]);
    fprintf(cli->err, "warning: --%s is ignored; it is for %s %s\n", option,
            subcommand->name, subcommand->words[n]);
    return STATUS_OK;
}

static enum status check_options(const struct cli *cli,
                                 const struct op_call *call, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t n = 0; status == STATUS_OK && op_of(cli->subcommand, n) != NULL;
         n++)
        status = check_values(cli, n, diag);
    for (const struct cli_option *o = OPERATOR_OPTIONS(cli->subcommand);
         status == STATUS_OK && o->name != NULL; o++)
        if (cli_given(cli, o->name))
            status = check_option(cli, call, o->name, diag);
    return status;
}

static enum status take_positional(const struct cli *cli,
                                   const char *const *names,
                                   struct op_call *call, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (int i = cli->subcommand->words != NULL;
         status == STATUS_OK && i < cli->nargs; i++, names++) {
        if (names == NULL || *names == NULL ||
            op_param_find(call->op, *names) == NULL)
            return diag_set(
                diag, STATUS_USAGE,
                "unexpected argument '%.100s'; see moontide %s --help",
                cli->args[i], cli->subcommand->name);
        if (op_text(call, *names) != NULL)
            return diag_set(diag, STATUS_USAGE,
                            "'%.100s' and --%s cannot be combined",
                            cli->args[i], *names);
        status = op_set(call, *names, text_of(cli->args[i]), diag);
    }
    return status;
}

/* An action on one row may have a twin, NAME-many, that takes filters. The twin
 * runs unless the positional arguments name a row. */
static const struct op *one_or_many(const struct cli *cli, const struct op *op)
{
    char name[2 * OP_OPTION_SIZE];
    const struct op *many;
    int required = 0;

    for (const struct op_param *p = op->params; p->name != NULL; p++)
        required += p->required;
    snprintf(name, sizeof(name), "%s-many", op->name);
    many = features_op_find(name);
    return many != NULL && cli->nargs <= required ? many : op;
}

enum status operator_begin(struct cli *cli, const char *const *positional,
                           struct op_call *call, struct diag *diag)
{
    const char *const *words = cli->subcommand->words;
    size_t action = 0;
    enum status status;

    while (words != NULL && !operator_is(cli, words[action]))
        action++;
    op_begin(call, one_or_many(cli, op_of(cli->subcommand, action)));
    status = take_options(cli, call, diag);
    if (status == STATUS_OK)
        status = take_positional(cli, positional, call, diag);
    if (status == STATUS_OK && words != NULL)
        status = check_options(cli, call, diag);
    return status == STATUS_OK ? op_check(call, diag) : status;
}

static void show_progress(void *arg, int64_t done)
{
    progress_show(arg, done);
}

static void show_part(void *arg, int64_t done, int64_t total)
{
    struct progress *shown = arg;

    shown->what = "events";
    if (total > 0)
        progress_part(shown, done, total);
    else
        progress_show(shown, done);
}

struct running {
    struct cli *cli;
    struct op_call *call;
    struct application *app;
};

static enum status run_call(void *arg, struct diag *diag)
{
    const struct running *running = arg;
    struct progress shown;
    struct op_context context = {.app = running->app,
                                 .progress = show_progress,
                                 .part = show_part,
                                 .arg = &shown};
    enum status status;

    if (running->cli->scripts.error.status != STATUS_OK &&
        running->app->script == NULL)
        context.script_error = running->cli->scripts.error.message;
    if ((running->call->op->needs & OP_STOPPABLE) != 0)
        context.stop = stop_on_signals();
    progress_start(&shown, running->cli, "messages");
    status = op_run(running->call, &context, diag);
    progress_end(&shown);
    return status;
}

enum status operator_call(struct cli *cli, struct op_call *call,
                          operator_print_fn print, struct diag *diag)
{
    unsigned needs = call->op->needs;
    unsigned opens = (needs & OP_WRITES) != 0 ? APPLICATION_ROWS
                                              : APPLICATION_READ_ONLY;
    struct application app;
    struct running running = {cli, call, &app};
    enum status status;

    if ((needs & OP_SCRIPTS) != 0)
        opens |= APPLICATION_SCRIPTS;
    else if ((needs & OP_DECLARATIONS) != 0)
        opens |= CLI_OPTIONAL_SCRIPTS;
    if ((needs & OP_NEXT_SCRIPTS) != 0)
        opens |= CLI_LOCAL_SCRIPTS;
    status = cli_open(cli, opens, &app, diag);
    if (status != STATUS_OK)
        return status;
    status = cli->scripts.due
                 ? deploying_with(cli, &app, run_call, &running, diag)
                 : run_call(&running, diag);
    if (status == STATUS_OK && call->differs)
        cli->exit_code = 2;
    if (status == STATUS_OK && call->refused)
        cli->exit_code = cli_exit_code(STATUS_REFUSED);
    if (status == STATUS_OK && cli->json) {
        buffer_append_char(&call->json, '\n');
        fwrite(call->json.data, 1, call->json.len, cli->out);
    } else if (status == STATUS_OK && print != NULL) {
        print(cli, call);
    } else if (status == STATUS_OK) {
        status = printer_print(cli, call, diag);
    }
    application_close(&app);
    return status;
}

enum status operator_run(struct cli *cli, const char *const *positional,
                         operator_print_fn print, struct diag *diag)
{
    struct op_call call;
    enum status status = operator_begin(cli, positional, &call, diag);

    if (status == STATUS_OK)
        status = operator_call(cli, &call, print, diag);
    op_end(&call);
    return status;
}

void operator_count(struct buffer *out, int64_t count, const char *thing)
{
    output_grouped(out, count);
    buffer_printf(out, " %s%s", thing, count == 1 ? "" : "s");
}

void operator_print(struct cli *cli, const struct operate_result *result,
                    const char *sentence)
{
    struct buffer out = BUFFER_EMPTY;
    struct buffer line = BUFFER_EMPTY;

    if (!cli->quiet) {
        buffer_printf(&line, "%s '%s' %s", result->type, result->name,
                      result->changed ? sentence : result->unchanged);
        output_safe(&out, buffer_text(&line));
        buffer_append_string(&out,
                             result->changed ? "\n" : ": nothing changed\n");
    }
    fwrite(buffer_text(&out).data, 1, out.len, cli->out);
    buffer_free(&line);
    buffer_free(&out);
}

void operator_print_notes(FILE *out, const struct op_notes *notes)
{
    for (size_t i = 0; i < notes->count; i++)
        output_field(out, (int)sizeof("note:"), "note:", notes->items[i]);
}
