#include "app/status/status_off.h"

#include "app/status/status_word.h"
#include "base/clock.h"
#include "store/topic/message.h"
#include "store/topic/models/read_model_off.h"

static void take_topic(void *arg, const struct read_model_topic_row *row)
{
    struct status_report *report = arg;
    char since[CLOCK_TEXT_SIZE];

    if (row->off_at == 0)
        return;
    clock_format(row->off_at, since);
    status_word_say(
        report, false, CODE_TOPIC_OFF,
        "topic " TOPIC_READ_MODEL
        "%.*s was switched off at %.19s and still has messages: `moontide "
        "topics off " TOPIC_READ_MODEL
        "%.*s` deletes them, as does a host that switches it on again",
        TEXT_ARGS(row->projection), since, TEXT_ARGS(row->projection));
}

enum status status_off_read(struct status_reading *reading, struct diag *diag)
{
    struct application *app = reading->app;
    struct status_report *report = reading->report;

    return read_model_off_list(app->db, take_topic, report, diag);
}
