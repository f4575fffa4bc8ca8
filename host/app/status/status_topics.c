#include "app/status/status_topics.h"

#include "app/status/status_consumer.h"
#include "app/status/status_lock.h"
#include "sql_statements.h"
#include "store/topic/mark_hold.h"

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

enum status status_topics_read(struct status_reading *reading,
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
        kept++;
    }
    report->ntopics = status == STATUS_OK ? kept : 0;
    for (size_t i = 0; status == STATUS_OK && i < kept; i++) {
        status = read_blocker(reading, &report->topics[i], diag);
        report->topics[i].hold_unread = status_lock_met(reading, &status, diag);
    }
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

enum status status_topics_judge(struct status_reading *reading,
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
