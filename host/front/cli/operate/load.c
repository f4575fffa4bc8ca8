/*
 * `moontide load` -- internal; `moontide run` starts it to check saved scripts.
 */
#include "front/cli/cli.h"
#include "front/cli/streams.h"

#include "run/worker/script_check.h"

#include <limits.h>

enum status cli_load(struct cli *cli, struct diag *diag)
{
    int64_t supervisor;
    enum status status = cli_integer(cli, "supervisor", 0, 0, INT_MAX,
                                     &supervisor, diag);

    if (status != STATUS_OK)
        return status;
    status = script_check_attach((pid_t)supervisor, diag);
    if (status != STATUS_OK) /* started by a user, not a supervisor */
        return status;
    status = cli_inherit_settings(cli, diag);
    if (status == STATUS_OK)
        status = streams_queue_log(cli, diag);
    if (status == STATUS_OK)
        status = script_check_run(&cli->settings, diag);
    if (status != STATUS_OK)
        script_check_report_failure(diag);
    /* the supervisor prints the error */
    cli->exit_code = cli_exit_code(status);
    return status;
}
