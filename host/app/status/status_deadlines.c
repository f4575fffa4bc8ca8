#include "app/status/status_deadlines.h"

#include "app/status/status_problem.h"
#include "app/status/status_word.h"
#include "engine/rows/deadline.h"
#include "model/saga/saga_flow.h"
#include "sql_statements.h"

#include <inttypes.h>

/* Deadlines normally fire within a second, so a longer delay is a problem. */
#define OVERDUE_US (5 * CLOCK_SECOND)

struct reading {
    const struct status_request *request;
    struct status_report *report;
};

static enum status take_type(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *reading = arg;
    struct status_report *report = reading->report;
    const char *only = reading->request->consumer;
    struct status_deadlines *d;

    (void)diag;
    if (only != NULL && !text_equal(db_get_text(row, 0), text_of(only)))
        return STATUS_OK;
    report->deadlines = arena_grow(&report->arena, report->deadlines,
                                   report->ndeadlines, sizeof(*d));
    d = &report->deadlines[report->ndeadlines++];
    d->type = arena_string(&report->arena, db_get_text(row, 0));
    d->count = db_get_int64(row, 1);
    d->failed = db_get_int64(row, 2);
    d->dead = db_get_int64(row, 3);
    d->overdue = db_get_int64(row, 4);
    d->overdue_at = db_is_null(row, 5) ? 0 : db_get_timestamp(row, 5);
    d->next_at = db_is_null(row, 6) ? 0 : db_get_timestamp(row, 6);
    d->dead_host = db_get_int64(row, 7);
    d->waits = db_is_null(row, 8)
                   ? NULL
                   : arena_string(&report->arena, db_get_text(row, 8));
    return STATUS_OK;
}

struct looking {
    struct status_deadline_failure *failure;
    const char *status;
    struct arena *arena;
};

static enum status take_failure(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    const struct looking *looking = arg;
    struct arena *arena = looking->arena;

    (void)diag;
    *looking->failure = (struct status_deadline_failure){
        .saga = arena_string(arena, db_get_text(row, 0)),
        .name = arena_string(arena, db_get_text(row, 1)),
        .status = looking->status,
        .reason = db_is_null(row, 2) ? "no reason was recorded"
                                     : arena_string(arena, db_get_text(row, 2)),
        .attempts = db_get_int64(row, 3),
        .next_at = db_is_null(row, 4) ? 0 : db_get_timestamp(row, 4),
    };
    return STATUS_OK;
}

static enum status read_failure(struct application *app, const char *type,
                                enum deadline_status of,
                                struct status_deadline_failure *failure,
                                struct arena *arena, struct diag *diag)
{
    struct looking looking = {failure, deadline_status_word(of), arena};

    return db_rows_each(
        app->db,
        SQL(STATUS_FAILED_DEADLINE, db_string(type), db_string(looking.status)),
        take_failure, &looking, diag);
}

enum status status_deadlines_read(struct status_reading *reading,
                                  struct diag *diag)
{
    struct application *app = reading->app;
    const struct status_request *request = reading->request;
    struct status_report *report = reading->report;
    struct reading own = {request, report};
    struct db_value param;
    enum status status = deadline_clock(app->db, &app->clock,
                                        &report->deadline_us, diag);

    if (status != STATUS_OK)
        return status;
    param = db_timestamp(report->deadline_us - OVERDUE_US);
    status = db_rows_each(app->db, SQL(STATUS_DEADLINES, param), take_type,
                          &own, diag);
    for (size_t i = 0; status == STATUS_OK && i < report->ndeadlines; i++) {
        struct status_deadlines *d = &report->deadlines[i];

        if (d->dead > 0)
            status = read_failure(app, d->type, DEADLINE_DEAD_LETTER,
                                  &d->last_dead, &report->arena, diag);
        if (status == STATUS_OK && d->failed > 0)
            status = read_failure(app, d->type, DEADLINE_FAILED,
                                  &d->last_failed, &report->arena, diag);
    }
    return status;
}

/* --- problems ------------------------------------------------------------- */

static const struct status_consumer *saga_of(const struct status_report *report,
                                             const char *type)
{
    for (size_t i = 0; i < report->nconsumers; i++) {
        const struct status_consumer *consumer = &report->consumers[i];

        if (strcmp(consumer->type, "saga") == 0 &&
            strcmp(consumer->name, type) == 0)
            return consumer;
    }
    return NULL;
}

/* Returns a table of another program whose last rows the saga may not read yet.
 */
static const struct status_topic *gap_of(const struct status_report *report,
                                         const struct status_consumer *consumer)
{
    for (size_t i = 0; i < report->ntopics; i++) {
        const struct status_topic *t = &report->topics[i];

        for (size_t s = 0; s < consumer->nsources; s++)
            if (t->rule != NULL && t->mark < t->end &&
                strcmp(t->name, consumer->sources[s].name) == 0)
                return t;
    }
    return NULL;
}

/* Reports overdue deadlines, with the cause if it can be determined. */
static void overdue_problem(const struct status_report *report,
                            const struct status_deadlines *d,
                            struct buffer *sentence)
{
    const struct status_consumer *consumer = saga_of(report, d->type);
    const struct status_topic *gap = consumer != NULL ? gap_of(report, consumer)
                                                      : NULL;

    buffer_printf(sentence, "saga '%s' has ", d->type);
    status_word_count(sentence, d->overdue, "overdue deadline");
    buffer_append_string(sentence, ", the oldest overdue by ");
    status_word_age(sentence, report->deadline_us - d->overdue_at);
    if ((report->unread & (UNREAD_CONSUMERS | UNREAD_OWNERS)) != 0)
        buffer_append_string(sentence, "; a locked table may stop it");
    else if (consumer == NULL || !consumer->declared)
        buffer_append_string(sentence, "; no script declares the saga");
    else if (!status_word_is_in(consumer, CONSUMER_RUNNING))
        buffer_printf(sentence, "; none fires while it is %s", consumer->state);
    else if (consumer->nowners == 0 && report->nhosts > 0)
        buffer_append_string(
            sentence, "; no host has claimed it, so see the hosts' logs");
    else if (consumer->nowners == 0)
        buffer_append_string(sentence, "; no host runs it: they fire when one "
                                       "starts");
    else if (status_problem_held_mark(report, consumer) != NULL)
        buffer_printf(
            sentence,
            "; none fires before the messages that are already stored, and %s",
            status_problem_held_mark(report, consumer));
    else if (gap != NULL)
        buffer_printf(sentence,
                      "; none fires before the rows of %s after position %lld, "
                      "which wait behind a gap under the rule `%s`",
                      gap->name, (long long)gap->mark, gap->rule);
    else
        buffer_append_string(sentence,
                             "; it is still processing them, or messages that "
                             "arrived before they were due");
    buffer_printf(sentence,
                  "; `moontide deadlines list %s --due-before now` lists them",
                  d->type);
}

/* A plain confirmation would skip the step instead of doing what was asked. */
static const char *remedy_of(const struct status_deadline_failure *last)
{
    if (last->saga != NULL && strcmp(last->name, SAGA_FLOW_CANCEL) == 0)
        return "`cancel` repeats the request";
    if (last->saga != NULL && strcmp(last->name, SAGA_FLOW_REPAIR) == 0)
        return "`retry --fresh` or `confirm --payload` replaces the request";
    return "`confirm` marks it as done";
}

static void dead_problem(const struct status_deadlines *d,
                         struct buffer *sentence)
{
    buffer_printf(sentence, "saga '%s' has ", d->type);
    status_word_count(sentence, d->dead, "dead deadline");
    if (d->last_dead.saga != NULL)
        buffer_printf(sentence, ", most recently '%s' of saga '%s': %s",
                      d->last_dead.name, d->last_dead.saga,
                      d->last_dead.reason);
    buffer_printf(sentence,
                  "; `moontide deadlines list %s --status DEAD_LETTER` lists "
                  "them, `retry` fires them again",
                  d->type);
    if (d->dead_host == 0) {
        buffer_append_string(sentence, ", `delete` discards them");
        return;
    }
    buffer_append_string(sentence, "; ");
    if (d->dead_host < d->dead)
        buffer_printf(sentence, "%" PRId64 " of them ", d->dead_host);
    else
        buffer_append_string(sentence, d->dead > 1 ? "they " : "it ");
    buffer_append_string(sentence,
                         d->dead_host > 1 ? "are internal" : "is internal");
    buffer_printf(sentence,
                  " and cannot be deleted: `moontide sagas show %s ID` shows "
                  "the pending step, and %s",
                  d->type, remedy_of(&d->last_dead));
}

/* Failed deadlines are retried automatically as long as the saga runs. */
static void failed_problem(const struct status_report *report,
                           const struct status_deadlines *d,
                           struct buffer *sentence)
{
    const struct status_deadline_failure *last = &d->last_failed;
    char at[CLOCK_TEXT_SIZE];

    buffer_printf(sentence, "saga '%s' has ", d->type);
    status_word_count(sentence, d->failed, "failed deadline");
    if (last->saga != NULL) {
        buffer_printf(sentence, ", most recently '%s' of saga '%s'", last->name,
                      last->saga);
        if (last->next_at > report->deadline_us) {
            clock_format(last->next_at, at);
            buffer_printf(sentence, ", to be retried at %s", at);
        } else {
            buffer_append_string(sentence, ", which is due again");
        }
        buffer_append_string(sentence, ", after ");
        status_word_count(sentence, last->attempts, "attempt");
        buffer_printf(sentence, ": %s", last->reason);
    }
    buffer_printf(sentence,
                  "; `moontide deadlines list %s --status FAILED` lists them",
                  d->type);
}

void status_deadlines_problems(struct status_report *report)
{
    struct buffer sentence = BUFFER_EMPTY;

    for (size_t i = 0; i < report->ndeadlines; i++) {
        const struct status_deadlines *d = &report->deadlines[i];

        if (d->waits != NULL)
            status_word_say(report, true, CODE_DEADLINES_OVERDUE,
                            "a deadline of saga '%s' has not fired: %s",
                            d->type, d->waits);
        if (d->dead > 0) {
            dead_problem(d, &sentence);
            status_word_keep(report, true, CODE_DEADLINES_DEAD, &sentence);
            status_word_classify(report, d->type, d->dead, d->last_dead.reason);
        }
        if (d->failed > 0) {
            failed_problem(report, d, &sentence);
            status_word_keep(report, true, CODE_DEADLINES_FAILED, &sentence);
            status_word_classify(report, d->type, d->failed,
                                 d->last_failed.reason);
        }
        if (d->overdue > 0) {
            overdue_problem(report, d, &sentence);
            status_word_keep(report, true, CODE_DEADLINES_OVERDUE, &sentence);
            status_word_classify(report, d->type, d->overdue, NULL);
        }
    }
    buffer_free(&sentence);
}
