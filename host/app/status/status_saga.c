#include "app/status/status_saga.h"

#include "app/deploy/facts/step_order.h"
#include "app/deploy/plan/undeclared.h"
#include "app/status/status_word.h"
#include "model/saga/saga_declared.h"
#include "model/saga/saga_list.h"
#include "model/saga/saga_restart.h"
#include "model/saga/saga_step_store.h"
#include "sql_statements.h"

#include <inttypes.h>

struct reading {
    const struct status_request *request;
    struct status_report *report;
    bool has_steps; /* the table has any row */
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *reading = arg;
    struct status_report *report = reading->report;
    const char *consumer = reading->request->consumer;

    (void)diag;
    reading->has_steps = true;
    if (db_get_int64(row, 2) == 0 ||
        (consumer != NULL &&
         !text_equal(db_get_text(row, 0), text_of(consumer))))
        return STATUS_OK;
    report->sagas = arena_grow(&report->arena, report->sagas, report->nsagas,
                               sizeof(*report->sagas));
    report->sagas[report->nsagas++] = (struct status_saga){
        .type = arena_string(&report->arena, db_get_text(row, 0)),
        .state = arena_string(&report->arena, db_get_text(row, 1)),
        .count = db_get_int64(row, 2),
        .example = arena_string(&report->arena, db_get_text(row, 3)),
    };
    return STATUS_OK;
}

static enum status find_skipping(struct application *app,
                                 const struct declaration *d,
                                 struct status_report *report,
                                 struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const char *order = NULL;
    enum status status = manifest_read_entry(
        &report->state, d->name, SAGA_MOVED_KEY, &arena, &order, diag);

    if (status == STATUS_OK)
        status = step_order_check(app, d, order, diag);
    arena_free(&arena);
    if (status != STATUS_REFUSED)
        return status;
    status_word_say(report, true, CODE_STEP_MISSING, "%s", diag->message);
    return STATUS_OK;
}

/* Uses this process's declarations; a running host may have loaded others. */
static enum status find_undeclared(struct application *app,
                                   const struct status_request *request,
                                   struct status_report *report,
                                   struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < request->ndeclarations; i++) {
        const struct declaration *d = &request->declarations[i];
        struct saga_declared steps = {
            .db = app->db, .names = &app->settings->names, .declaration = d};

        if (request->consumer != NULL &&
            strcmp(request->consumer, d->name) != 0)
            continue;
        status = saga_declared_inspect(&steps, diag);
        if (steps.missing.len > 0)
            status_word_say(
                report, true, CODE_STEP_MISSING,
                "saga '%s' is stalled on a host that has loaded %s:%d: %s",
                d->name, d->file, d->line, steps.missing.data);
        else if (steps.suspended.len > 0)
            status_word_say(report, true, CODE_STEP_MISSING, "saga '%s': %s",
                            d->name, steps.suspended.data);
        saga_declared_free(&steps);
        if (status == STATUS_OK && d->nsteps > 1)
            status = find_skipping(app, d, report, diag);
    }
    return status;
}

static enum status note_ignored(const struct status_request *request,
                                struct status_report *report, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < request->ndeclarations; i++) {
        const struct declaration *d = &request->declarations[i];
        struct saga_ignored ignored = {0, 0};

        if (!d->reports_starts || (request->consumer != NULL &&
                                   strcmp(request->consumer, d->name) != 0))
            continue;
        status = saga_restart_ignored(&report->state, d->name, &ignored, diag);
        if (ignored.count > 0)
            status_word_say(
                report, false, CODE_RESTART_UNSET,
                "saga '%s' has ignored %" PRId64
                " start event%s of completed sagas, last at position %" PRId64
                "; " SAGA_RESTART_REMEDY,
                d->name, ignored.count, ignored.count == 1 ? "" : "s",
                ignored.position);
    }
    return status;
}

static bool is_stuck(const struct status_saga *saga)
{
    return strcmp(saga->state, saga_step_state_word(SAGA_STEP_STUCK)) == 0;
}

static bool retries_rejection(const struct saga_step_rule *rule, bool back)
{
    if (back)
        return rule->back.aggregate.data != NULL;
    return rule->retriable &&
           (rule->forward.aggregate.data != NULL || rule->nfails > 0);
}

/* A rejected step has the same state as one without a reply. */
static enum status find_rejection(struct application *app,
                                  const struct status_request *request,
                                  struct status_saga *saga, struct arena *arena,
                                  struct diag *diag)
{
    const struct declaration *d = NULL;
    const bool back = is_stuck(saga);
    struct saga_steps steps = {.arena = arena};
    const struct saga_step_row *row;
    bool rejected = !back;
    enum status status = saga_step_store_read(
        app->db, text_of(saga->type), text_of(saga->example), &steps, diag);

    /* An unreadable row must not fail the whole report. */
    if (status != STATUS_OK)
        return status == STATUS_REFUSED ? STATUS_OK : status;
    row = saga_steps_awaited(&steps);
    for (size_t i = 0; i < request->ndeclarations; i++)
        if (request->declarations[i].nsteps > 0 &&
            strcmp(request->declarations[i].name, saga->type) == 0)
            d = &request->declarations[i];
    saga->all_silent = d != NULL;
    for (size_t i = 0; d != NULL && i < d->nsteps; i++) {
        const struct text call = back ? d->steps[i].back.listener
                                      : d->steps[i].forward.listener;

        if (call.data != NULL && row != NULL &&
            text_equal(row->name, d->steps[i].name))
            saga->call = arena_string(arena, call);
        /* A call that raises errors is not silent either. */
        saga->all_silent &= call.data == NULL;
        if (!retries_rejection(&d->steps[i], back))
            continue;
        saga->all_silent = false;
        /* A remote compensation's row keeps the reason of its command. */
        rejected |= row != NULL && text_equal(row->name, d->steps[i].name);
    }
    if (rejected && row != NULL && row->reason.data != NULL) {
        saga->step = arena_string(arena, row->name);
        saga->rejection = arena_string(arena, row->reason);
    } else if (saga->count == 1 && saga->call == NULL && (d != NULL || !back)) {
        saga->all_silent = true;
    }
    return STATUS_OK;
}

enum status status_saga_inspect(struct status_reading *reading,
                                struct diag *diag)
{
    struct application *app = reading->app;
    const struct status_request *request = reading->request;
    struct status_report *report = reading->report;
    enum status status = find_undeclared(app, request, report, diag);

    if (status == STATUS_OK)
        status = note_ignored(request, report, diag);
    for (size_t i = 0; status == STATUS_OK && i < report->nconsumers; i++) {
        struct status_consumer *consumer = &report->consumers[i];

        if (!consumer->declared)
            status = undeclared_sagas(app, consumer->type, consumer->name,
                                      &consumer->sagas, diag);
    }
    return status;
}

static enum status take_unresolved(void *arg, struct db_rows *row,
                                   struct diag *diag)
{
    const struct reading *reading = arg;
    struct status_report *report = reading->report;
    const char *consumer = reading->request->consumer;

    (void)diag;
    if (consumer != NULL && !text_equal(db_get_text(row, 0), text_of(consumer)))
        return STATUS_OK;
    report->unresolved = arena_grow(&report->arena, report->unresolved,
                                    report->nunresolved,
                                    sizeof(*report->unresolved));
    report->unresolved[report->nunresolved++] = (struct status_unresolved){
        .type = arena_string(&report->arena, db_get_text(row, 0)),
        .count = db_get_int64(row, 1),
        .example = arena_string(&report->arena, db_get_text(row, 2)),
    };
    return STATUS_OK;
}

static enum status read_unresolved(struct application *app, struct reading *own,
                                   struct diag *diag)
{
    struct status_report *report = own->report;
    enum status status = db_rows_each(app->db, SQL(STATUS_SAGA_PROBLEMS),
                                      take_unresolved, own, diag);

    for (size_t i = 0; status == STATUS_OK && i < report->nunresolved; i++) {
        struct status_unresolved *u = &report->unresolved[i];
        const struct saga_filter filter = {.type = u->type,
                                           .saga_id = u->example,
                                           .uncounted = true,
                                           .with_problems = true};
        struct saga_list list;

        status = saga_list_read(app->db, &filter, 1, &report->arena, &list,
                                diag);
        if (status == STATUS_OK && list.count > 0)
            u->problem = saga_problems_open(&list.items->problems);
    }
    return status;
}

enum status status_saga_read(struct status_reading *reading, struct diag *diag)
{
    struct application *app = reading->app;
    const struct status_request *request = reading->request;
    struct status_report *report = reading->report;
    struct reading own = {request, report, false};
    enum status status = db_rows_each(app->db, SQL(STATUS_SAGA_STEPS), take_row,
                                      &own, diag);

    if (status == STATUS_OK && own.has_steps)
        status = read_unresolved(app, &own, diag);
    for (size_t i = 0; status == STATUS_OK && i < report->nsagas; i++)
        status = find_rejection(app, request, &report->sagas[i], &report->arena,
                                diag);
    return status;
}

static void describe(const struct status_saga *saga, struct buffer *sentence)
{
    const bool rejected = saga->rejection != NULL;

    buffer_printf(
        sentence,
        "saga '%s': %" PRId64 " %s%s %s (%s), for example in saga '%s': ",
        saga->type, saga->count, is_stuck(saga) ? "compensation" : "command",
        saga->count == 1 ? " has" : "s have",
        saga->all_silent && !rejected ? "no reply" : "not succeeded",
        saga->state, saga->example);
    if (rejected)
        buffer_printf(sentence, "step '%s' was rejected (%s); ", saga->step,
                      saga->rejection);
    if (saga->call != NULL)
        buffer_printf(sentence,
                      "`moontide jobs --listener %s` has the call's errors; ",
                      saga->call);
    buffer_printf(sentence,
                  "`moontide sagas show` has details, `retry` resends it, "
                  "%s`confirm` marks it as done",
                  rejected ? "`retry --fresh` builds it again, " : "");
}

static void report_unresolved(struct status_report *report,
                              const struct status_unresolved *u)
{
    struct buffer sentence = BUFFER_EMPTY;

    buffer_printf(&sentence,
                  "saga '%s': %" PRId64 " %s unresolved, for example saga '%s'",
                  u->type, u->count, u->count == 1 ? "saga is" : "sagas are",
                  u->example);
    if (u->problem != NULL)
        buffer_printf(&sentence, ", whose step '" TEXT_FORMAT "' %s: %s",
                      TEXT_ARGS(u->problem->step),
                      saga_problem_cause(u->problem),
                      saga_problem_remedy(u->problem));
    buffer_append_string(&sentence,
                         "; `moontide sagas list --state unresolved` lists "
                         "them, and `resolve --note` records what was done");
    status_word_keep(report, true, CODE_SAGAS_UNRESOLVED, &sentence);
    status_word_classify(report, u->type, u->count, NULL);
    buffer_free(&sentence);
}

void status_saga_problems(struct status_report *report)
{
    for (size_t i = 0; i < report->nunresolved; i++)
        report_unresolved(report, &report->unresolved[i]);
    for (size_t i = 0; i < report->nsagas; i++) {
        const struct status_saga *saga = &report->sagas[i];
        struct buffer sentence = BUFFER_EMPTY;

        describe(saga, &sentence);
        status_word_keep(report, true,
                         is_stuck(saga) ? CODE_SAGAS_STUCK : CODE_SAGAS_OVERDUE,
                         &sentence);
        status_word_classify(report, saga->type, saga->count, NULL);
        buffer_free(&sentence);
    }
}
