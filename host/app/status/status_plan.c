#include "app/status/status_plan.h"

#include "app/deploy/plan/plan.h"
#include "app/status/status_word.h"

static bool is_reported(const struct finding *f,
                        const struct status_report *report)
{
    switch (f->change) {
    case CHANGE_DECLARATION: /* the consumers' own problems and notes */
    case CHANGE_TOTALS:
    case CHANGE_STOPPED:
    case CHANGE_STEP:
    case CHANGE_REMOVED:
    case CHANGE_NOT_CHECKED:
        return true;
    case CHANGE_TABLE: /* a changed declaration alone would only halt */
        for (size_t i = 0; i < report->nconsumers; i++)
            if (report->consumers[i].table_problem != NULL &&
                strcmp(report->consumers[i].name, f->name) == 0)
                return true;
        break;
    default:
        break;
    }
    for (size_t i = 0; i < report->nproblems; i++)
        if (strstr(report->problems[i], f->message) != NULL)
            return true;
    return false;
}

void status_plan_add(struct application *app, struct status_report *report)
{
    struct plan plan = {.app = app,
                        .script = app->script,
                        .occasion = PLAN_PREVIEW,
                        .for_status = true,
                        .skips_sources = true,
                        .report = report};
    struct diag diag;

    if (plan_make(&plan, &diag) != STATUS_OK)
        status_word_say(report, false,
                        "the next deployment was not checked: %s",
                        diag.message);
    for (size_t i = 0; i < plan.count; i++) {
        const struct finding *f = &plan.findings[i];
        const enum verdict start = plan_verdict(f->change, PLAN_START);

        if (start == VERDICT_ALLOW || start == VERDICT_REBUILD ||
            is_reported(f, report))
            continue;
        /* Nothing else explains the pause of such an inbox. */
        if (f->change == CHANGE_LIKELY_RENAME &&
            inbox_declaration_find(script_inboxes(app->script), f->name) !=
                NULL)
            status_word_say(report, true, "%s", f->message);
        else
            status_word_say(report, false, "the next start %s: %s",
                            start == VERDICT_REFUSE ? "will be refused"
                                                    : "will report",
                            f->message);
    }
    plan_free(&plan);
}
