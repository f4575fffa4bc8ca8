#include "run/upkeep/retainer.h"

#include "store/topic/message.h"

#define FORCED_LOG_US (30 * CLOCK_SECOND)

/*
 * Whether forced retention deleted unread messages. A consumer that only
 * skipped irrelevant messages saves its progress when the topic's start passes
 * its checkpoint, so a loss is certain only if the consumer still lags at the
 * next check. A checkpoint below `passed_at` belongs to a newer consumer.
 */
static bool has_lost(struct retainer *retainer,
                     const struct retention_report *report, bool later)
{
    bool lost = later && retainer->passed_start > report->slowest &&
                retainer->passed_at <= report->slowest;

    if (later)
        retainer->passed_start = 0;
    if (report->passed) {
        retainer->passed_start = report->start;
        retainer->passed_at = report->slowest;
    }
    return lost;
}

static void log_forced(struct retainer *retainer, struct application *app,
                       const struct retention_report *report)
{
    int64_t now = clock_monotonic();

    if (retainer->forced_logged != 0 &&
        now - retainer->forced_logged < FORCED_LOG_US)
        return;
    retainer->forced_logged = now;
    log_write(
        &app->log, LOG_WARN,
        &(struct log_about){.topic = TOPIC_EVENT_CAPTURE,
                            .position = report->start},
        "deleted events that a subscribed consumer has not read (the slowest "
        "is at %lld), because capture.force is set: such a consumer is halted "
        "with MISSING_HISTORY, or marked as incomplete",
        (long long)report->slowest);
}

enum status retainer_step(struct retainer *retainer, struct application *app,
                          bool later, bool last, bool *more, struct diag *diag)
{
    const struct retention_policy *policy = &app->settings->retention;
    struct retention_report report;
    int64_t clock;
    enum status status;

    if (policy->max_age_us == 0 && policy->max_rows == 0)
        return STATUS_OK;
    status = application_clock(app, &clock, diag);
    if (status == STATUS_OK)
        status = retention_step(app->db, policy, clock, later,
                                &retainer->retention, &report, diag);
    if (status != STATUS_OK)
        return status;
    *more = report.more;
    if (has_lost(retainer, &report, later) || (report.passed && last))
        log_forced(retainer, app, &report);
    if (report.deleted > 0)
        log_write(&app->log, LOG_DEBUG,
                  &(struct log_about){.topic = TOPIC_EVENT_CAPTURE,
                                      .position = report.start},
                  "%lld events deleted", (long long)report.deleted);
    return STATUS_OK;
}
