#include "run/upkeep/retainer.h"

#include "topic/message.h"

/* Interval between checks of the age and number of captured events, and the
 * factor that extends it while consumers are busy. */
#define POLL_PAUSE_US (10 * CLOCK_SECOND)
#define BUSY_WAIT_US  2
#define FORCED_LOG_US (30 * CLOCK_SECOND)

static bool events_are_due(const struct retainer *retainer,
                           const struct application *app, int64_t now,
                           bool busy)
{
    const struct retention_policy *policy = &app->settings->retention;
    int64_t age = now - retainer->polled_at;

    if (policy->max_age_us == 0 && policy->max_rows == 0)
        return false;
    if (busy)
        return age >= BUSY_WAIT_US * POLL_PAUSE_US;
    return retainer->more_events || !retainer->polled || age >= POLL_PAUSE_US;
}

bool retainer_is_due(const struct retainer *retainer,
                     const struct application *app, int64_t now, bool busy)
{
    return events_are_due(retainer, app, now, busy) ||
           expiry_is_due(&retainer->expiry, now, busy);
}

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
    return lost || (report->passed && retainer->once);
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

static enum status step_events(struct retainer *retainer,
                               struct application *app, int64_t now,
                               struct diag *diag)
{
    struct retention_report report;
    bool later = !retainer->more_events; /* a new check, not a further batch */
    int64_t clock;
    enum status status = application_clock(app, &clock, diag);

    if (status == STATUS_OK)
        status = retention_step(app->db, app->catalog,
                                &app->settings->retention, clock, later,
                                &retainer->retention, &report, diag);
    if (status != STATUS_OK)
        return status;
    retainer->polled = true;
    retainer->more_events = report.more;
    if (!report.more)
        retainer->polled_at = now;
    if (has_lost(retainer, &report, later))
        log_forced(retainer, app, &report);
    if (report.deleted > 0)
        log_write(&app->log, LOG_DEBUG,
                  &(struct log_about){.topic = TOPIC_EVENT_CAPTURE,
                                      .position = report.start},
                  "%lld events deleted", (long long)report.deleted);
    return STATUS_OK;
}

enum status retainer_step(struct retainer *retainer, struct application *app,
                          int64_t now, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (events_are_due(retainer, app, now, false))
        status = step_events(retainer, app, now, diag);
    if (status == STATUS_OK && expiry_is_due(&retainer->expiry, now, false))
        status = expiry_step(&retainer->expiry, app, now, diag);
    if (status == STATUS_OK)
        retainer->more = retainer->more_events || retainer->expiry.more;
    return status;
}
