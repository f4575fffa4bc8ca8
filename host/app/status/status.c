#include "app/status/status.h"

#include "app/first_names.h"
#include "app/status/status_activity.h"
#include "app/status/status_compaction.h"
#include "app/status/status_consumer.h"
#include "app/status/status_deadlines.h"
#include "app/status/status_disk.h"
#include "app/status/status_growth.h"
#include "app/status/status_keys.h"
#include "app/status/status_lock.h"
#include "app/status/status_note.h"
#include "app/status/status_off.h"
#include "app/status/status_owner.h"
#include "app/status/status_plan.h"
#include "app/status/status_problem.h"
#include "app/status/status_rate.h"
#include "app/status/status_release.h"
#include "app/status/status_saga.h"
#include "app/status/status_shadow.h"
#include "app/status/status_table.h"
#include "app/status/status_table_source.h"
#include "app/status/status_tags.h"
#include "app/status/status_topics.h"
#include "app/status/status_word.h"
#include "driver/db/db_cluster.h"
#include "sql_statements.h"

#define NAMES_MAX 64 /* consumers named in a suggestion */

static void read_wal_growth(struct status_reading *reading)
{
    struct buffer sentence = BUFFER_EMPTY;

    db_wal_growth(reading->app->db, &sentence);
    if (sentence.len > 0)
        reading->report->wal_growth = arena_string(&reading->report->arena,
                                                   buffer_text(&sentence));
    buffer_free(&sentence);
}

static void check_engine(const struct db *db, struct status_report *report)
{
    struct diag diag;

    if (db_cluster_check_engine(db, &diag) == STATUS_OK)
        return;
    status_word_say(report, true, CODE_UNSAFE_ENGINE, "%s", diag.message);
}

static enum status take_blocker(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct status_report *report = arg;
    struct buffer sentence = BUFFER_EMPTY;

    (void)diag;
    buffer_printf(&sentence, "session %lld has had a transaction open for ",
                  (long long)db_get_int64(row, 0));
    status_word_age(&sentence, db_get_int64(row, 1) * CLOCK_SECOND);
    buffer_printf(&sentence,
                  ", so about %lld dead rows stay in %.*s and slow down each "
                  "poll; end that transaction",
                  (long long)db_get_int64(row, 3),
                  TEXT_ARGS(db_get_text(row, 2)));
    status_word_keep(report, false, CODE_LONG_TRANSACTION, &sentence);
    buffer_free(&sentence);
    return STATUS_OK;
}

/* The note is optional, because a role may be denied the statistics. */
static void check_vacuum(struct application *app, struct status_report *report)
{
    struct diag ignored;

    if (catalog_raw(db_dialect(app->db), SQL_VACUUM_BLOCKER).data != NULL)
        (void)!db_rows_each(app->db, SQL(VACUUM_BLOCKER), take_blocker, report,
                            &ignored);
}

static enum status unknown_consumer(struct status_reading *reading,
                                    struct diag *diag)
{
    const struct status_request *request = reading->request;
    const char *names[NAMES_MAX + 1];
    const char *near;
    size_t count = 0;

    for (size_t i = 0; i < request->ndeclarations && count < NAMES_MAX; i++)
        names[count++] = request->declarations[i].name;
    names[count] = NULL;
    near = text_nearest(request->consumer, names);
    return diag_set(diag, STATUS_USAGE,
                    "no consumer is called '%.200s'%s%s%s; moontide status "
                    "lists them",
                    request->consumer, near != NULL ? "; did you mean '" : "",
                    near != NULL ? near : "", near != NULL ? "'?" : "");
}

const void *status_part_of(const struct status_report *report,
                           const struct status_part *part)
{
    size_t i = 0;

    while (report->features[i]->status != part)
        i++;
    return report->parts[i];
}

void status_report_init(struct status_report *report,
                        const struct application *app)
{
    report->features = app->settings->features;
    for (size_t i = 0; report->features[i] != NULL; i++) {
        const struct status_part *part = report->features[i]->status;

        report->parts = arena_grow(&report->arena, report->parts, i,
                                   sizeof(void *));
        report->parts_unread = arena_grow(&report->arena, report->parts_unread,
                                          i, sizeof(bool));
        report->parts_unread[i] = false;
        report->parts[i] = part != NULL
                               ? arena_alloc_zero(&report->arena, part->size)
                               : NULL;
    }
}

static enum status read_parts(const struct status_reading *reading,
                              enum status_stage stage, struct diag *diag)
{
    const struct status_report *report = reading->report;
    enum status status = STATUS_OK;

    if (report->alone && stage != STATUS_ALWAYS)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && report->features[i] != NULL;
         i++) {
        const struct status_part *part = report->features[i]->status;

        if (part == NULL || part->read[stage] == NULL)
            continue;
        if (status_lock_is_late(report, 0) ||
            ((report->unread & UNREAD_NAMES) != 0 && part->uses_names != NULL &&
             part->uses_names(reading->script))) {
            report->parts_unread[i] = true;
            continue;
        }
        status = part->read[stage](report->parts[i], reading, diag);
        report->parts_unread[i] |= status_lock_met(reading, &status, diag);
    }
    return status;
}

/* Nothing may show the figures that a read left incomplete. */
static void forget_unread_parts(struct status_report *report)
{
    for (size_t i = 0; report->features[i] != NULL; i++)
        if (report->parts_unread[i])
            memset(report->parts[i], 0, report->features[i]->status->size);
}

static void forget_unread(struct status_report *report)
{
    if ((report->unread & UNREAD_DEADLINES) != 0)
        report->ndeadlines = 0;
    if ((report->unread & UNREAD_SAGAS) != 0)
        report->nsagas = report->nunresolved = 0;
    if ((report->unread & UNREAD_COMPACTION) != 0)
        report->ncompactions = 0;
    if ((report->unread & UNREAD_ACTIVITY) != 0)
        report->nactivity = 0;
}

/* --- the steps of a read -------------------------------------------------- */

struct step {
    enum status (*read)(struct status_reading *reading, struct diag *diag);
    unsigned fills; /* the figures that a lock leaves unread */
    unsigned needs; /* the figures without which the step would mislead */
    bool whole;     /* the report of one consumer omits it */
};

static enum status run_steps(struct status_reading *reading,
                             const struct step *steps, struct diag *diag)
{
    struct status_report *report = reading->report;
    enum status status = STATUS_OK;

    for (const struct step *s = steps; status == STATUS_OK && s->read != NULL;
         s++) {
        if (s->whole && report->alone)
            continue;
        if ((report->unread & s->needs) != 0 ||
            status_lock_is_late(report, 0)) {
            report->unread |= s->fills;
            continue;
        }
        status = s->read(reading, diag);
        if (status_lock_met(reading, &status, diag))
            report->unread |= s->fills;
    }
    return status;
}

static enum status read_names(struct status_reading *reading, struct diag *diag)
{
    struct application *app = reading->app;

    /* A connection from status_lock_connect has not read them. */
    if (app->script == NULL ||
        !(reading->request->lacks_names || reading->report->locks.expected))
        return STATUS_OK;
    return first_names_read(app, app->script, diag);
}

static enum status read_rates(struct status_reading *reading, struct diag *diag)
{
    const struct status_report *before = reading->request->before;

    if (before == NULL || (before->unread & UNREAD_PROGRESS) != 0)
        return STATUS_OK;
    return status_rate_read(reading, before, diag);
}

static enum status read_snapshot(struct status_reading *reading,
                                 struct diag *diag)
{
    static const struct step first[] = {
        {.read = status_topics_read, .fills = UNREAD_TOPICS},
        {.read = status_table_source_read},
        {.read = status_consumers_read, .fills = UNREAD_CONSUMERS},
        {.read = status_owners_read, .fills = UNREAD_OWNERS},
        {.read = status_shadow_read, .fills = UNREAD_SHADOWS},
        {.read = status_release_read, .fills = UNREAD_HOSTS},
        {.read = status_deadlines_read, .fills = UNREAD_DEADLINES},
        {.read = status_compaction_read, .fills = UNREAD_COMPACTION},
        {.read = status_off_read},
        {.read = NULL},
    };
    static const struct step sagas[] = {
        {.read = status_saga_inspect, .fills = UNREAD_INSTANCES},
        {.read = status_saga_read, .fills = UNREAD_SAGAS},
        {.read = NULL},
    };
    static const struct step rates[] = {
        {.read = read_rates, .needs = UNREAD_PROGRESS},
        {.read = NULL},
    };
    enum status status = db_begin_read(reading->app->db, diag);

    if (status == STATUS_OK)
        status = run_steps(reading, first, diag);
    if (status == STATUS_OK)
        status = read_parts(reading, STATUS_ALWAYS, diag);
    if (status == STATUS_OK)
        status = run_steps(reading, sagas, diag);
    if (status == STATUS_OK)
        status = read_parts(reading, STATUS_SNAPSHOT, diag);
    if (status == STATUS_OK)
        status = run_steps(reading, rates, diag);
    read_wal_growth(reading);
    db_rollback(reading->app->db);
    return status;
}

static enum status check_consumer(struct status_reading *reading,
                                  struct diag *diag)
{
    return reading->report->alone && reading->report->nconsumers == 0
               ? unknown_consumer(reading, diag)
               : STATUS_OK;
}

static enum status check_sources(struct status_reading *reading,
                                 struct diag *diag)
{
    (void)diag;
    for (size_t i = 0; i < reading->report->ntopics; i++)
        if (reading->report->topics[i].silent) {
            status_lock_suspect(reading);
            break;
        }
    return STATUS_OK;
}

/* The check may write a file on the server, so frequent polls need a reason. */
static enum status check_disk(struct status_reading *reading, struct diag *diag)
{
    const struct status_report *report = reading->report;
    bool wanted = reading->request->checks_disk;

    (void)diag;
    for (size_t i = 0; i < report->nconsumers; i++)
        wanted |= status_problem_stalled(report, &report->consumers[i]);
    if (wanted)
        status_disk_check(reading);
    return STATUS_OK;
}

static enum status check_server(struct status_reading *reading,
                                struct diag *diag)
{
    (void)diag;
    check_engine(reading->app->db, reading->report);
    check_vacuum(reading->app, reading->report);
    status_growth_note(reading->app, reading->report);
    return STATUS_OK;
}

static enum status read_all(struct status_reading *reading, struct diag *diag)
{
    static const struct step first[] = {
        {.read = read_names, .fills = UNREAD_NAMES},
        {.read = NULL},
    };
    static const struct step later[] = {
        {.read = check_consumer, .needs = UNREAD_CONSUMERS},
        {.read = check_sources},
        {.read = status_topics_judge},
        {.read = status_activity_read, .fills = UNREAD_ACTIVITY},
        {.read = status_plan_forecast, .needs = UNREAD_SHADOWS},
        {.read = status_tables_read, .needs = UNREAD_SHADOWS},
        {.read = check_disk},
        {.read = status_keys_add, .whole = true},
        {.read = status_tags_read, .whole = true},
        {.read = NULL},
    };
    static const struct step last[] = {
        {.read = status_plan_failing, .whole = true},
        {.read = check_server, .whole = true},
        {.read = NULL},
    };
    struct status_report *report = reading->report;
    enum status status = run_steps(reading, first, diag);

    if (status == STATUS_OK)
        status = read_snapshot(reading, diag);
    for (size_t i = 0; i < report->nconsumers; i++)
        report->consumers[i].owners_unread = report->unread & UNREAD_OWNERS;
    if (status == STATUS_OK)
        status = run_steps(reading, later, diag);
    if (status == STATUS_OK)
        status = read_parts(reading, STATUS_TABLES, diag);
    if (status != STATUS_OK)
        return status;
    forget_unread(report);
    status_problem_find(reading->request, report);
    status = read_parts(reading, STATUS_URGENT, diag);
    status_deadlines_problems(report);
    status_saga_problems(report);
    status_note_find(report);
    if (status == STATUS_OK)
        status = run_steps(reading, last, diag);
    if (status == STATUS_OK)
        status = read_parts(reading, STATUS_LAST, diag);
    forget_unread_parts(report);
    return status;
}

enum status status_read(struct application *app,
                        const struct status_request *request,
                        struct status_report *report, struct diag *diag)
{
    struct status_reading reading = {
        .app = app,
        .request = request,
        .report = report,
        .script = request->script != NULL ? request->script : app->script,
        .now_us = clock_now(&app->clock),
    };
    enum status status;

    *report = (struct status_report){
        .arena = ARENA_EMPTY,
        .state = state_table_of(app->db, &app->settings->names),
        .now_us = reading.now_us,
        .taken_us = clock_monotonic(),
        .alone = request->consumer != NULL,
    };
    status_report_init(report, app);
    status_lock_begin(&reading);
    status = read_all(&reading, diag);
    status_lock_end(&reading);
    if (status != STATUS_OK)
        status_report_free(report);
    return status;
}

int64_t status_failed_messages(const struct status_consumer *consumer)
{
    int64_t failed = 0;

    for (size_t i = 0; i < consumer->nundelivered; i++)
        failed += consumer->undelivered[i].failed;
    return failed;
}

void status_report_free(struct status_report *report)
{
    arena_free(&report->arena);
    *report = (struct status_report){.arena = ARENA_EMPTY};
}
