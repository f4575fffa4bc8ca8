#include "app/status/status.h"

#include "app/status/status_activity.h"
#include "app/status/status_compaction.h"
#include "app/status/status_consumer.h"
#include "app/status/status_deadlines.h"
#include "app/status/status_growth.h"
#include "app/status/status_keys.h"
#include "app/status/status_note.h"
#include "app/status/status_off.h"
#include "app/status/status_owner.h"
#include "app/status/status_plan.h"
#include "app/status/status_problem.h"
#include "app/status/status_rate.h"
#include "app/status/status_saga.h"
#include "app/status/status_scripts.h"
#include "app/status/status_shadow.h"
#include "app/status/status_table.h"
#include "app/status/status_table_source.h"
#include "app/status/status_tags.h"
#include "app/status/status_word.h"
#include "driver/db/db_cluster.h"
#include "sql_statements.h"
#include "store/topic/mark_hold.h"

#define NAMES_MAX 64 /* consumers named in a suggestion */

/* --- topics --------------------------------------------------------------- */

static enum status take_topic_name(void *arg, struct db_rows *row,
                                   struct diag *diag)
{
    struct status_report *report = arg;

    (void)diag;
    report->topics = arena_grow(&report->arena, report->topics, report->ntopics,
                                sizeof(*report->topics));
    report->topics[report->ntopics++].name = arena_string(&report->arena,
                                                          db_get_text(row, 0));
    return STATUS_OK;
}

static enum status read_blocker(struct status_reading *reading,
                                struct status_topic *topic, struct diag *diag)
{
    struct buffer sentence = BUFFER_EMPTY;
    enum status status = high_water_mark_blocker(reading->app->db, topic->name,
                                                 &sentence, diag);

    if (status == STATUS_OK && sentence.len > 0)
        topic->blocked = arena_string(&reading->report->arena,
                                      buffer_text(&sentence));
    buffer_free(&sentence);
    return status;
}

static enum status read_topics(struct status_reading *reading,
                               struct diag *diag)
{
    struct status_report *report = reading->report;
    size_t kept = 0;
    enum status status = db_rows_each(reading->app->db, SQL(STATUS_TOPICS),
                                      take_topic_name, report, diag);

    for (size_t i = 0; status == STATUS_OK && i < report->ntopics; i++) {
        struct status_topic *topic = &report->topics[i];
        struct high_water_mark mark;

        status = high_water_mark_read(reading->app->db, topic->name, &mark,
                                      diag);
        if (status != STATUS_OK)
            break;
        /* omit a topic that has always been empty */
        if (strcmp(topic->name, TOPIC_EVENT_STORE) != 0 && mark.end == 0 &&
            mark.mark == 0)
            continue;
        report->topics[kept] = (struct status_topic){
            .name = topic->name,
            .mark = mark.mark,
            .end = mark.end,
            .start = mark.start,
        };
        status = read_blocker(reading, &report->topics[kept++], diag);
    }
    report->ntopics = kept;
    return status;
}

/* A mark that has not moved since it was found held need not be watched. */
static bool was_held_long(const struct status_report *before,
                          const struct status_topic *topic)
{
    const struct status_topic *then = before != NULL ? status_topic_find(
                                                           before, topic->name)
                                                     : NULL;

    return then != NULL && then->held_long && then->mark == topic->mark;
}

/* A transaction would see the same state of the other sessions at each poll, so
 * this runs after the snapshot. */
static enum status judge_holds(struct status_reading *reading,
                               struct diag *diag)
{
    const struct status_report *report = reading->report;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < report->ntopics; i++) {
        struct status_topic *topic = &report->topics[i];

        if (topic->blocked == NULL || topic->rule != NULL)
            continue;
        topic->held_long = was_held_long(reading->request->before, topic);
        if (!topic->held_long)
            status = mark_hold_lasts(reading->app->db, topic->name,
                                     &topic->held_long, diag);
    }
    return status;
}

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
    status_word_say(report, true, "%s", diag.message);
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
    status_word_keep(report, false, &sentence);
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

        if (part != NULL && part->read[stage] != NULL)
            status = part->read[stage](report->parts[i], reading, diag);
    }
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
        .now_us = reading.now_us,
        .taken_us = clock_monotonic(),
        .alone = request->consumer != NULL,
    };
    status_report_init(report, app);
    status = db_begin_read(app->db, diag);
    if (status == STATUS_OK)
        status = state_table_open(&report->state, app->db,
                                  &app->settings->names, diag);
    if (status == STATUS_OK)
        status = read_topics(&reading, diag);
    if (status == STATUS_OK)
        status_table_source_read(app, report);
    if (status == STATUS_OK)
        status = status_consumers_read(&reading, diag);
    if (status == STATUS_OK)
        status = status_owners_read(&reading, diag);
    if (status == STATUS_OK)
        status = status_shadow_read(app, request, report, diag);
    if (status == STATUS_OK)
        status = status_scripts_read(app, report, diag);
    if (status == STATUS_OK)
        status = status_deadlines_read(app, request, report, diag);
    if (status == STATUS_OK)
        status = status_compaction_read(app, report, diag);
    if (status == STATUS_OK)
        status = status_off_read(app, report, diag);
    if (status == STATUS_OK)
        status = read_parts(&reading, STATUS_ALWAYS, diag);
    if (status == STATUS_OK)
        status = status_saga_read(app, request, report, diag);
    if (status == STATUS_OK)
        status = read_parts(&reading, STATUS_SNAPSHOT, diag);
    if (status == STATUS_OK && request->before != NULL)
        status = status_rate_read(&reading, request->before, diag);
    read_wal_growth(&reading);
    db_rollback(app->db);
    if (status == STATUS_OK && request->consumer != NULL &&
        report->nconsumers == 0)
        status = unknown_consumer(&reading, diag);
    if (status == STATUS_OK)
        status = judge_holds(&reading, diag);
    if (status == STATUS_OK)
        status = status_activity_read(&reading, diag);
    if (status == STATUS_OK)
        status = status_plan_forecast(&reading, diag);
    if (status == STATUS_OK)
        status = status_tables_read(app, request, report, diag);
    if (status == STATUS_OK && request->consumer == NULL)
        status = status_keys_add(app, request, report, diag);
    if (status == STATUS_OK && request->consumer == NULL)
        status = status_tags_read(app, request, report, diag);
    if (status == STATUS_OK)
        status = read_parts(&reading, STATUS_TABLES, diag);
    if (status == STATUS_OK) {
        status_problem_find(request, report);
        status = read_parts(&reading, STATUS_URGENT, diag);
        status_deadlines_problems(report);
        status_saga_problems(report);
        status_note_find(report);
    }
    if (status == STATUS_OK && request->consumer == NULL)
        status = status_plan_failing(app, request, report, diag);
    if (status == STATUS_OK && request->consumer == NULL) {
        check_engine(app->db, report);
        check_vacuum(app, report);
        status_growth_note(app, report);
        status = read_parts(&reading, STATUS_LAST, diag);
    }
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
