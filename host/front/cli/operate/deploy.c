/* `moontide deploy` -- makes the local files the current release. */
#include "front/cli/deploying.h"
#include "front/cli/stop.h"
#include "run/host/start.h"

enum status cli_deploy(struct cli *cli, struct diag *diag)
{
    struct start start = {.stop = stop_on_signals()};
    const struct settings *settings;
    struct application app;
    enum status status = cli_settings(cli, &settings, diag);

    /* Without APPLICATION_TABLES, a start does not migrate. */
    if (status == STATUS_OK)
        status = start_application(&start, settings,
                                   APPLICATION_DATABASE | APPLICATION_ROWS |
                                       APPLICATION_SCRIPTS,
                                   TEXT_NONE, &app, diag);
    if (status != STATUS_OK)
        return status;
    script_log_warnings(app.script, &app.log);
    status = deploying_run(
        cli,
        &(struct rollout){.deployment = {.app = &app,
                                         .script = app.script,
                                         .origin = RELEASE_BY_DEPLOY,
                                         .accepts = cli_given(cli, "accept")
                                                        ? RELEASE_ACCEPTS_ALL
                                                        : RELEASE_ACCEPTS_NONE},
                          .replaces = ROLLOUT_ANY,
                          .had = script_version(app.script)},
        diag);
    application_close(&app);
    return status;
}
