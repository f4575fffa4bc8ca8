/*
 * `moontide worker` -- internal; only `moontide run` starts it.
 */
#include "front/cli/cli.h"
#include "front/cli/streams.h"

#include "run/worker/worker.h"

#include <limits.h>

enum status cli_worker(struct cli *cli, struct diag *diag)
{
    struct worker_options options = {
        .instance_id = cli_value(cli, "instance"),
        .quiet = cli->quiet,
        .replaces = cli_given(cli, "replaces"),
        .deployed = cli_given(cli, "deployed"),
    };
    int64_t supervisor;
    enum status status = cli_integer(cli, "supervisor", 0, 0, INT_MAX,
                                     &supervisor, diag);

    if (status != STATUS_OK)
        return status;
    options.supervisor = (pid_t)supervisor;
    status = worker_attach(options.supervisor, diag);
    if (status != STATUS_OK)
        return status;
    status = cli_inherit_settings(cli, diag);
    if (status == STATUS_OK)
        status = streams_queue_log(cli, diag);
    options.settings = &cli->settings;
    if (status != STATUS_OK)
        worker_report_failure(diag);
    else
        status = worker_run(&options, diag);
    /* the supervisor has the error, and prints it once for all workers */
    cli->exit_code = cli_exit_code(status);
    return status;
}
