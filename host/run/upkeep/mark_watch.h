/*
 * Mark watch -- advances a high-water mark, keeps the state needed between
 * polls, and logs what is holding the mark back.
 */
#ifndef HOST_RUN_UPKEEP_MARK_WATCH_H
#define HOST_RUN_UPKEEP_MARK_WATCH_H

#include "app/application.h"
#include "base/log.h"
#include "store/topic/high_water_mark.h"

/** Zero-initialize, then set the topic and the detector's inputs. */
struct mark_watch {
    const char *topic;
    struct high_water_mark mark; /* as of the last poll */
    struct mark_detector detector;
    /* Monotonic time at which the mark became blocked. */
    int64_t blocked_since;
    int64_t blocked_logged; /* monotonic time at which the blocker was logged */
};

/**
 * Advances the mark as far as possible. If it is held back for more than a
 * moment, logs the blocker and repeats that periodically.
 */
enum status mark_watch_poll(struct mark_watch *watch, struct application *app,
                            struct diag *diag) MUST_CHECK;

/** Forgets all that earlier polls found, because another server may answer the
 * next one. */
void mark_watch_forget(struct mark_watch *watch);

/** Logs what watch->detector reports. mark_watch_poll calls it. */
void mark_watch_log(struct mark_watch *watch, const struct log *log);

#endif
