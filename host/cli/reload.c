/*
 * `moontide reload` -- asks this application's hosts on this machine to load
 * the scripts from disk, and waits for their answers.
 */
#include "cli/operator.h"
#include "ops/op_scripts.h"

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
            fputs(result->lines.data, cli->out);
        application_close(&app);
    }
    op_end(&call);
    return status;
}
