/*
 * `moontide reload` -- asks this application's hosts on this machine to load
 * the scripts from disk, and waits for their answers.
 */
#include "app/ops/operate/op_scripts.h"
#include "front/cli/operator.h"
#include "front/cli/output.h"

/* Escapes control characters, because the text may come from another user's
 * process. */
static void print_lines(const char *lines, FILE *out)
{
    struct buffer safe = BUFFER_EMPTY;

    while (*lines != '\0') {
        size_t len = strcspn(lines, "\n");

        output_safe(&safe, (struct text){lines, len});
        buffer_append_char(&safe, '\n');
        lines += len + (lines[len] == '\n');
    }
    fputs(buffer_text(&safe).data, out);
    buffer_free(&safe);
}

enum status cli_reload(struct cli *cli, struct diag *diag)
{
    struct application app;
    struct op_call call;
    enum status status = operator_begin(cli, NULL, &call, diag);

    if (status == STATUS_OK)
        status = cli_open(cli, 0, &app, diag);
    if (status == STATUS_OK) {
        const struct op_reloaded *result;

        status = op_run(&call, &(struct op_context){.app = &app}, diag);
        result = call.data;
        if (cli->json && result->hosts > 0)
            fprintf(cli->out, "%s\n", call.json.data);
        else if (!cli->quiet)
            print_lines(result->lines.data, cli->out);
        if (status == STATUS_OK && result->code != NULL)
            cli_hint(cli, result->code);
        application_close(&app);
    }
    op_end(&call);
    return status;
}
