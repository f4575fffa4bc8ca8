#include "feature/jobs/status_intake.h"

#include "app/status/status_json.h"
#include "app/status/status_lock.h"
#include "app/status/status_word.h"
#include "app/typed_events.h"
#include "feature/jobs/schedules.h"

/* Work that has waited this long is a problem, because hosts take it at once.
 */
#define OVERDUE_US (60 * CLOCK_SECOND)

static void add_schedule(struct status_intake *intake, struct arena *arena,
                         const struct status_schedule *schedule)
{
    intake->schedules = arena_grow(arena, intake->schedules, intake->nschedules,
                                   sizeof(*schedule));
    intake->schedules[intake->nschedules++] = *schedule;
}

static struct status_schedule describe(const struct schedule_row *row,
                                       const struct script *script, int64_t now)
{
    const struct schedule_declaration *s = schedules_find(script, row->name);
    struct status_schedule schedule = {.row = *row, .state = "active"};

    if (s != NULL && strcmp(s->digest, row->definition) == 0)
        schedule.declaration = s;
    if (script != NULL && s == NULL)
        schedule.state = "undeclared";
    else if (row->paused_at != 0)
        schedule.state = "paused";
    else if (row->error != NULL)
        schedule.state = "failing";
    else if (now - row->next_at > OVERDUE_US)
        schedule.state = "overdue";
    return schedule;
}

enum status status_intake_schedules(struct application *app,
                                    const struct script *script,
                                    struct arena *arena,
                                    struct status_intake *intake,
                                    struct diag *diag)
{
    const struct typed_env env = typed_events_env(app, script, arena);
    const size_t declared = script != NULL ? script_schedules(script)->count
                                           : 0;
    struct schedule_rows rows = {.count = 0};
    enum status status = application_clock(app, &intake->now, diag);

    if (status == STATUS_OK)
        status = schedule_store_list(&env, &rows, diag);
    intake->stored = rows;
    for (size_t i = 0; status == STATUS_OK && i < rows.count; i++) {
        const struct status_schedule stored = describe(&rows.items[i], script,
                                                       intake->now);

        add_schedule(intake, arena, &stored);
    }
    for (size_t i = 0; status == STATUS_OK && i < declared; i++) {
        const struct schedule_declaration *s = &script_schedules(script)
                                                    ->items[i];
        /* A status report can outlive its scripts. */
        struct status_schedule fresh = {
            .row = {.name = arena_string(arena, text_of(s->name)),
                    .timing = arena_string(arena, text_of(s->timing)),
                    .type = arena_string(arena, text_of(s->type))},
            .state = "new",
            .declaration = s};

        if (schedule_store_find(&rows, s->name) != NULL)
            continue;
        status = script_schedule_next(script, s, intake->now,
                                      &fresh.row.next_at, diag);
        add_schedule(intake, arena, &fresh);
    }
    return status;
}

static void add_schedule_problem(struct status_report *report,
                                 const struct status_schedule *schedule,
                                 int64_t now, struct buffer *sentence)
{
    const struct schedule_row *row = &schedule->row;
    enum status_code code;

    if (strcmp(schedule->state, "paused") == 0) {
        code = CODE_SCHEDULE_PAUSED;
        buffer_printf(sentence,
                      "schedule '%s' is paused; continue it with `moontide "
                      "schedules resume`",
                      row->name);
        if (row->error != NULL)
            buffer_printf(sentence, "; last error: %s", row->error);
    } else if (strcmp(schedule->state, "failing") == 0) {
        code = CODE_SCHEDULE_FAILING;
        buffer_printf(sentence, "schedule '%s' cannot emit %s: %s", row->name,
                      row->type, row->error);
    } else if (strcmp(schedule->state, "overdue") == 0) {
        code = CODE_SCHEDULE_OVERDUE;
        buffer_printf(sentence, "schedule '%s' is overdue by ", row->name);
        status_word_age(sentence, now - row->next_at);
        buffer_append_string(sentence,
                             ": no host runs the current release; start one");
    } else {
        return;
    }
    status_word_keep(report, true, code, sentence);
    status_word_classify(report, row->name, 0, row->error);
}

static void add_request_problems(struct status_report *report,
                                 const struct request_counts *counts,
                                 int64_t now, struct buffer *sentence)
{
    int64_t dead = counts->count[REQUEST_BLOCKED] +
                   counts->count[REQUEST_FAILED];

    if (dead > 0) {
        status_word_count(sentence, dead, "job request");
        buffer_append_string(sentence, " could not be emitted; see `moontide "
                                       "job-requests`, then retry or delete");
        status_word_keep(report, true, CODE_JOB_REQUESTS_DEAD, sentence);
        status_word_classify(report, NULL, dead, NULL);
    }
    if (counts->oldest_at != 0 && now - counts->oldest_at > OVERDUE_US) {
        buffer_append_string(sentence, "a job request has been pending for ");
        status_word_age(sentence, now - counts->oldest_at);
        buffer_append_string(sentence,
                             "; run a host that declares typed events and has "
                             "all privileges on the table of job requests");
        status_word_keep(report, true, CODE_JOB_REQUESTS_OVERDUE, sentence);
        status_word_classify(report, NULL, counts->count[REQUEST_PENDING],
                             NULL);
    }
}

void status_intake_add(const struct status_reading *reading,
                       struct status_intake *intake)
{
    struct application *app = reading->app;
    const struct script *script = reading->script;
    struct status_report *report = reading->report;
    const struct typed_env env = typed_events_env(app, script, &report->arena);
    struct buffer sentence = BUFFER_EMPTY;
    struct diag diag;
    int64_t now;
    enum status status = status_intake_schedules(app, script, &report->arena,
                                                 intake, &diag);

    intake->schedules_unread = status_lock_met(reading, &status, &diag);
    if (status != STATUS_OK) {
        buffer_printf(&sentence, "the schedules cannot be read: %s",
                      diag.message);
        status_word_keep(report, true, CODE_UNREADABLE, &sentence);
    }
    for (size_t i = 0; i < intake->nschedules; i++)
        add_schedule_problem(report, &intake->schedules[i], intake->now,
                             &sentence);
    status = request_store_counts(&env, &intake->requests, &diag);
    if (status == STATUS_OK)
        status = db_clock(env.db, &now, &diag);
    if (status == STATUS_OK)
        add_request_problems(report, &intake->requests, now, &sentence);
    intake->requests_unread = status_lock_met(reading, &status, &diag);
    if (status != STATUS_OK) {
        buffer_printf(&sentence, "the job requests cannot be read: %s",
                      diag.message);
        status_word_keep(report, true, CODE_UNREADABLE, &sentence);
    }
    buffer_free(&sentence);
}

static void schedule_members(struct result *r, const void *value)
{
    const struct status_schedule *schedule = value;
    const struct schedule_row *row = &schedule->row;

    result_string(r, "name", row->name);
    result_string(r, "state", schedule->state);
    result_string(r, "timing", row->timing);
    result_string(r, "emit", row->type);
    result_time(r, "next_at", row->next_at);
    result_time(r, "last_at|null", row->last_at);
    result_time(r, "paused_at|null", row->paused_at);
    result_string(r, "last_error|null", row->error);
    if (result_if(r, schedule->times != NULL))
        result_times(r, "next?", schedule->times, schedule->ntimes);
}

void status_intake_schedules_member(struct result *r, const void *value)
{
    const struct status_intake *intake = value;

    result_list(r, "schedules",
                RESULT_AS("Schedule", *intake->schedules, schedule_members),
                intake->schedules, intake->nschedules);
}

static void request_members(struct result *r, const void *value)
{
    const struct request_counts *counts = value;

    for (size_t i = 0; i <= REQUEST_FAILED; i++)
        result_integer(r, request_store_statuses[i], counts->count[i]);
    result_time(r, "oldest_at|null", counts->oldest_at);
}

void status_intake_members(struct result *r, const void *value)
{
    const struct status_intake *intake = value;

    if (status_json_known(r, "schedules", intake->schedules_unread))
        status_intake_schedules_member(r, intake);
    if (status_json_known(r, "job_requests", intake->requests_unread))
        result_object(r, "job_requests",
                      RESULT_OF(intake->requests, request_members),
                      &intake->requests);
}
