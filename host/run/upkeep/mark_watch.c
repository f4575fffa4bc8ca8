#include "run/upkeep/mark_watch.h"

/* Delay before a blocker of the mark is logged, and the repeat interval. */
#define BLOCKED_TIMEOUT_US CLOCK_SECOND
#define BLOCKED_AGAIN_US   (30 * CLOCK_SECOND)

void mark_watch_log(struct mark_watch *watch, const struct log *log)
{
    const struct log_about about = {.topic = watch->topic};
    struct mark_detector *detector = &watch->detector;
    int64_t now = clock_monotonic();

    if (detector->repaired)
        log_write(log, LOG_WARN, &about,
                  "the position sequence had a larger CACHE and was reset to "
                  "CACHE 1");
    detector->repaired = false;
    if (detector->blocked[0] == '\0') {
        watch->blocked_since = 0;
        return;
    }
    if (watch->blocked_since == 0)
        watch->blocked_since = now;
    if (now - watch->blocked_since < BLOCKED_TIMEOUT_US ||
        (watch->blocked_logged != 0 &&
         now - watch->blocked_logged < BLOCKED_AGAIN_US))
        return;
    watch->blocked_logged = now;
    log_write(log, LOG_WARN, &about, "%s", detector->blocked);
}

void mark_watch_forget(struct mark_watch *watch)
{
    watch->mark = (struct high_water_mark){.end = -1};
    watch->detector = (struct mark_detector){
        .may_repair = watch->detector.may_repair,
        .owner = watch->detector.owner,
        .lease_us = watch->detector.lease_us,
    };
}

enum status mark_watch_poll(struct mark_watch *watch, struct application *app,
                            struct diag *diag)
{
    enum status status = high_water_mark_detect(
        app->db, watch->topic, &watch->detector, &watch->mark, diag);

    if (status == STATUS_OK)
        mark_watch_log(watch, &app->log);
    return status;
}
