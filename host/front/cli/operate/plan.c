/* `moontide plan` -- prints what a deployment of the scripts would do. */
#include "app/deploy/plan/plan.h"

#include "app/deploy/plan/plan_migration.h"
#include "front/cli/printer.h"
#include "store/schema/schema.h"

#define EXIT_BLOCKED 3

enum status cli_plan(struct cli *cli, struct diag *diag)
{
    static const struct op report = {.name = "plan.report",
                                     .params = op_no_params};
    struct application app;
    struct plan plan;
    struct op_call call;
    struct result r;
    bool deployable;
    const char *word = cli_value(cli, "role");
    enum role role = ROLE_HOST;
    enum status status;

    if (word != NULL && !roles_find(word, &role))
        return diag_set(diag, STATUS_USAGE,
                        "--role must be host, reader or eraser, not '%s'",
                        word);
    status = cli_open(cli, APPLICATION_SCRIPTS, &app, diag);
    if (status != STATUS_OK)
        return status;
    plan = (struct plan){.app = &app,
                         .script = app.script,
                         .occasion = PLAN_PREVIEW,
                         .user = cli_value(cli, "user"),
                         .role = role};
    status = application_reach(&app, APPLICATION_READ_ONLY, diag);
    if (status == STATUS_OK)
        status = plan_make(&plan, diag);
    else if (schema_is_older(diag))
        status = plan_migration_make(&plan, diag);
    else if (schema_is_absent(diag) && app.settings->schema_create)
        status = plan_make_first(&plan, diag);
    op_begin(&call, &report);
    deployable = plan_is_deployable(&plan);
    r = result_begin(&call.json);
    result_list(&r, "changes", &plan_finding_type, plan.findings, plan.count);
    result_bool(&r, "deployable", deployable);
    result_end(&r);
    if (status == STATUS_OK && cli->json)
        fprintf(cli->out, "%s\n", call.json.data);
    else if (status == STATUS_OK)
        status = printer_print(cli, &call, diag);
    if (status == STATUS_OK && !deployable)
        cli->exit_code = EXIT_BLOCKED;
    op_end(&call);
    plan_free(&plan);
    application_close(&app);
    return status;
}
