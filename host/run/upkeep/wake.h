/*
 * Wake -- the wait of an idle host. It ends on a database notification
 * (driver/db/listener.h) or on a timeout, which covers missing or lost
 * notifications. A lost connection is logged once and reopened during the
 * waits.
 *
 * A notification that arrived before the wait ends it at once, so none is lost
 * between a poll and the following wait.
 */
#ifndef HOST_RUN_UPKEEP_WAKE_H
#define HOST_RUN_UPKEEP_WAKE_H

#include "app/config/settings.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/text.h"

struct wake; /* run/upkeep/wake.c */

/**
 * `channel` comes from notify_channel (store/topic/notify.h) and is copied. The
 * settings and the log are borrowed. If the database has no notifications or
 * `notify` is off, a wait ends only on its timeout.
 */
struct wake *wake_open(const struct settings *settings, struct text channel,
                       const struct log *log);
void wake_close(struct wake *wake); /* NULL is allowed */

/**
 * Waits up to `us` microseconds for a notification, a readable `other_fd` (-1:
 * none) or a signal. Returns true if the database may have something new. The
 * caller should then poll, and poll again soon (run/upkeep/pace.h), because the
 * data may become visible a moment later.
 */
bool wake_wait(struct wake *wake, int other_fd, int64_t us);

#endif
