#include "app/status/status_plan.h"

#include "app/deploy/plan/plan.h"
#include "app/deploy/plan/plan_aggregates.h"
#include "app/status/status_lock.h"
#include "app/status/status_word.h"

static bool awaits_verdict(const struct status_consumer *consumer)
{
    return (consumer->change.verdict == FINGERPRINT_CHANGED ||
            consumer->change.verdict == FINGERPRINT_REBUILD_DUE) &&
           !consumer->awaits_switch &&
           !status_word_is_in(consumer, CONSUMER_REBUILDING);
}

static enum status_forecast forecast_of(const struct plan *plan,
                                        const char *name)
{
    const enum verdict verdict = plan_verdict_of(plan, name);

    if (plan_has(plan, CHANGE_DECLARATION, name) ||
        plan_has(plan, CHANGE_TOTALS, name))
        return FORECAST_HALT;
    if (verdict == VERDICT_REFUSE || plan_has(plan, CHANGE_NOT_CHECKED, name))
        return FORECAST_UNKNOWN;
    return verdict == VERDICT_REBUILD ? FORECAST_REBUILD : FORECAST_NONE;
}

enum status status_plan_forecast(struct status_reading *reading,
                                 struct diag *diag)
{
    const struct status_report *report = reading->report;
    struct plan plan = {.app = reading->app,
                        .script = reading->app->script,
                        .occasion = PLAN_PREVIEW,
                        .for_status = true};
    bool made = false;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < report->nconsumers; i++) {
        struct status_consumer *consumer = &report->consumers[i];

        if (!awaits_verdict(consumer))
            continue;
        if (!made)
            status = plan_make_projections(&plan, diag);
        made = true;
        consumer->forecast = status == STATUS_OK
                                 ? forecast_of(&plan, consumer->name)
                                 : FORECAST_UNKNOWN;
    }
    plan_free(&plan);
    return status;
}

enum status status_plan_failing(struct status_reading *reading,
                                struct diag *diag)
{
    struct application *app = reading->app;
    const struct status_request *request = reading->request;
    struct status_report *report = reading->report;
    struct plan plan = {.app = app,
                        .script = request->script != NULL ? request->script
                                                          : app->script,
                        .occasion = PLAN_PREVIEW,
                        .for_status = true};
    size_t count = 0;
    enum status status;

    if (plan.script != NULL)
        (void)script_aggregates(plan.script, &count);
    if (count == 0)
        return STATUS_OK;
    plan.state = report->state;
    status = plan_take(&plan, CHANGE_ENVIRONMENT, NULL,
                       plan_aggregates_lost(&plan, diag), diag);
    for (size_t i = 0; i < plan.count; i++)
        if (plan.findings[i].change == CHANGE_FAILING)
            status_word_say(report, true, CODE_PLAN_FAILING, "%s",
                            plan.findings[i].message);
    plan_free(&plan);
    return status;
}

static bool is_reported(const struct finding *f,
                        const struct status_report *report)
{
    switch (f->change) {
    case CHANGE_DECLARATION: /* the consumers' own problems and notes */
    case CHANGE_TOTALS:
    case CHANGE_STOPPED:
    case CHANGE_STEP:
    case CHANGE_FAILING:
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

/* For `status`, a plan does not read the stored sagas. */
static void refer_to_plan(const struct plan *plan, struct status_report *report)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);

    for (const struct declaration *d = list; d < list + count; d++) {
        const char *was = manifest_get(&plan->previous, d->name,
                                       MANIFEST_VERSION);

        if (d->kind == DECLARATION_SAGA && was != NULL &&
            strcmp(was, d->version) != 0)
            status_word_say(report, false, CODE_NEEDS_PLAN,
                            "saga '%s' has changed; `moontide plan` shows "
                            "whether it can continue",
                            d->name);
    }
}

static void add_findings(struct application *app, struct status_report *report)
{
    struct plan plan = {.app = app,
                        .script = app->script,
                        .occasion = PLAN_PREVIEW,
                        .for_status = true,
                        .skips_sources = true,
                        .report = report};
    struct diag diag;

    if (plan_make(&plan, &diag) != STATUS_OK)
        status_word_say(report, false, CODE_PLAN_NOT_CHECKED,
                        "the next deployment was not checked: %s",
                        diag.message);
    for (size_t i = 0; i < plan.count; i++) {
        const struct finding *f = &plan.findings[i];
        const enum status_code code = (enum status_code)f->change;

        if (f->verdict == VERDICT_ALLOW || f->verdict == VERDICT_REBUILD ||
            is_reported(f, report))
            continue;
        /* Nothing else explains the pause of such an inbox. */
        if (f->change == CHANGE_LIKELY_RENAME &&
            inbox_declaration_find(script_inboxes(app->script), f->name) !=
                NULL)
            status_word_say(report, true, code, "%s", f->message);
        else if (f->is_in_effect)
            status_word_say(report, false, code, "%s", f->message);
        else
            status_word_say(report, false, code, "the next start %s: %s",
                            f->verdict >= VERDICT_ACCEPT ? "will be refused"
                                                         : "will report",
                            f->message);
    }
    refer_to_plan(&plan, report);
    plan_free(&plan);
}

void status_plan_add(struct application *app,
                     const struct status_request *request,
                     struct status_report *report)
{
    const struct status_reading reading = {.app = app,
                                           .request = request,
                                           .report = report,
                                           .script = app->script};
    enum status status = STATUS_OK;
    struct diag ignored;

    /* A plan needs most tables, and a connection that was checked. */
    if (report->locks.met || report->locks.expected)
        return;
    status_lock_begin(&reading);
    add_findings(app, report);
    (void)status_lock_met(&reading, &status, &ignored);
    status_lock_end(&reading);
}
