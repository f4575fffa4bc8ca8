/*
 * Main -- parses the command line, runs the subcommand, prints any error and
 * converts the status to an exit code.
 */
#include "front/cli/cli.h"
#include "front/cli/help.h"
#include "front/cli/output.h"
#include "front/cli/parse.h"
#include "front/cli/streams.h"

#include "app/deploy/plan/plan.h"
#include "base/log_queue.h"
#include "base/result.h"
#include "driver/db/url.h"
#include "front/codes/codes.h"

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

static bool color_wanted(int fd)
{
    const char *no_color = getenv("NO_COLOR");
    const char *term = getenv("TERM");

    if (no_color != NULL && no_color[0] != '\0')
        return false;
    if (term == NULL || strcmp(term, "dumb") == 0)
        return false;
    return isatty(fd) == 1;
}

/* Keeps line breaks, because a message may end with statements to run. */
static void write_message(struct buffer *out, const char *message)
{
    for (;;) {
        size_t len = strcspn(message, "\n");

        output_safe(out, (struct text){message, len});
        buffer_append_char(out, '\n');
        message += len;
        message += strspn(message, "\n");
        if (*message == '\0')
            return;
    }
}

/* The hint gets no line of its own, because programs read the last line. */
static void append_code(struct buffer *line, const char *code)
{
    line->len--; /* the line break */
    plan_append_code(line, code);
    buffer_printf(line, " (see `moontide explain %s`)\n", code);
}

static void print_error(const struct cli *cli, struct diag *diag)
{
    struct buffer line = BUFFER_EMPTY;

    db_url_mask_message(diag);
    buffer_append_string(&line, cli->color_err ? "\033[1;31mmoontide:\033[0m "
                                               : "moontide: ");
    write_message(&line, diag->message);
    if (!cli->json && codes_find(diag->constraint) != NULL)
        append_code(&line, diag->constraint);
    if (cli->json) {
        struct result r = {.out = &line, .first = true};

        buffer_append_string(&line, "{\"error\":{");
        result_string(&r, "status", status_word(diag->status));
        result_string(&r, "message", diag->message);
        buffer_append_string(&line, "}}\n");
    }
    fwrite(line.data, 1, line.len, cli->err);
    fflush(cli->err);
    buffer_free(&line);
}

/* Scans argv directly, because parsing may fail before it reaches an option
 * that controls how errors are shown. */
static bool is_asked(const char *option, int argc, char **argv)
{
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
        if (strcmp(argv[i], option) == 0)
            return true;
    }
    return false;
}

static enum status run(struct cli *cli, int argc, char **argv,
                       struct diag *diag)
{
    enum parse_outcome outcome = PARSE_NOTHING;
    enum status status = parse_command_line(argc, argv, cli, &outcome, diag);

    if (status != STATUS_OK) {
        cli->json = cli->json || is_asked("--json", argc, argv);
        cli->color_err = cli->color_err && !is_asked("--no-color", argc, argv);
        return status;
    }
    switch (outcome) {
    case PARSE_NOTHING:
        help_print(cli, NULL, cli->err);
        cli->exit_code = cli_exit_code(STATUS_USAGE);
        return STATUS_OK;
    case PARSE_HELP:
        help_print(cli, cli->subcommand, cli->out);
        return STATUS_OK;
    case PARSE_VERSION:
        help_version(cli);
        return STATUS_OK;
    case PARSE_RUN:
        break;
    }
    return cli->subcommand->run(cli, diag);
}

int main(int argc, char **argv)
{
    struct cli cli = {.exit_code = -1};
    struct diag diag = {.status = STATUS_OK};
    struct diag flush_diag = {.status = STATUS_OK};
    enum status status;
    int code;

    streams_prepare();
    cli.out = stdout;
    cli.err = stderr;
    signal(SIGPIPE, SIG_IGN); /* a closed pipe is a write error */
    signal(SIGXFSZ, SIG_IGN); /* and so is a limit on file size */
    cli.color_out = color_wanted(STDOUT_FILENO);
    cli.color_err = color_wanted(STDERR_FILENO);
    cli.terminal_out = isatty(STDOUT_FILENO) == 1;
    cli.terminal_err = isatty(STDERR_FILENO) == 1;

    status = run(&cli, argc, argv, &diag);
    if (cli_flush(&cli, &flush_diag) != STATUS_OK && status == STATUS_OK) {
        status = flush_diag.status;
        diag = flush_diag;
        cli.exit_code = -1;
    }
    code = cli_exit_code(status);
    if (cli.exit_code >= 0)
        code = cli.exit_code;
    else if (status != STATUS_OK)
        print_error(&cli, &diag);
    if (cli.log_queue != NULL)
        log_queue_drain(cli.log_queue, cli.keep_log_until);

    if (cli.settings_loaded)
        settings_free(&cli.settings);
    parse_free(&cli);
    return code;
}
