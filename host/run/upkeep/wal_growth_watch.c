#include "run/upkeep/wal_growth_watch.h"

#define POLL_PAUSE_US (2 * CLOCK_SECOND)
#define LOG_AGAIN_US  (300 * CLOCK_SECOND)

void wal_growth_watch_poll(struct wal_growth_watch *watch,
                           struct application *app)
{
    struct buffer sentence = BUFFER_EMPTY;
    int64_t now = clock_monotonic();
    bool seen;

    if (watch->polled_at != 0 && now - watch->polled_at < POLL_PAUSE_US)
        return;
    watch->polled_at = now;
    db_wal_growth(app->db, &sentence);
    seen = sentence.len > 0;
    if (!seen)
        watch->logged_at = 0;
    /* warn only if two checks in a row find growth */
    if (seen && watch->seen &&
        (watch->logged_at == 0 || now - watch->logged_at >= LOG_AGAIN_US)) {
        watch->logged_at = now;
        log_write(&app->log, LOG_WARN, NULL, "%s", buffer_text(&sentence).data);
    }
    watch->seen = seen;
    buffer_free(&sentence);
}
