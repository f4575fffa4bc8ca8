/* `moontide plan` -- prints what a deployment of the scripts would do. */
#include "deploy/plan.h"

#include "base/json_member.h"
#include "cli/printer.h"

#define EXIT_BLOCKED 3

static bool write_findings(const struct plan *plan, struct buffer *json)
{
    bool deployable = true;

    buffer_append_string(json, "{\"changes\":[");
    for (size_t i = 0; i < plan->count; i++) {
        const struct finding *f = &plan->findings[i];
        const enum verdict start = plan_verdict(f->change, PLAN_START);
        const enum verdict reload = plan_verdict(f->change, PLAN_RELOAD);
        bool first = true;

        buffer_append_string(json, i > 0 ? ",{" : "{");
        json_member_string(json, &first, "change", plan_change_word(f->change));
        json_member_string(json, &first, "name", f->name);
        json_member_string(json, &first, "start", plan_verdict_word(start));
        json_member_string(json, &first, "reload", plan_verdict_word(reload));
        json_member_string(json, &first, "message", f->message);
        buffer_append_char(json, '}');
        deployable &= start < VERDICT_HALT && reload < VERDICT_HALT;
    }
    buffer_printf(json, "],\"deployable\":%s}", deployable ? "true" : "false");
    return deployable;
}

enum status cli_plan(struct cli *cli, struct diag *diag)
{
    static const struct op report = {.name = "plan.report",
                                     .params = op_no_params};
    struct application app;
    struct plan plan;
    struct op_call call;
    bool deployable;
    enum status status = cli_open(
        cli, APPLICATION_SCRIPTS | APPLICATION_READ_ONLY, &app, diag);

    if (status != STATUS_OK)
        return status;
    plan = (struct plan){.app = &app,
                         .script = app.script,
                         .occasion = PLAN_PREVIEW,
                         .user = cli_value(cli, "user")};
    status = plan_make(&plan, diag);
    op_begin(&call, &report);
    deployable = write_findings(&plan, &call.json);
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
