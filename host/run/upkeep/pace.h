/*
 * Pace -- the wait between two polls for new messages.
 *
 * The wait doubles up to the configured maximum. A result or a notification
 * resets it to a short value, whatever the settings, because a notified message
 * may become visible a moment later and is not notified again. The wait also
 * stays short while messages are held back, because the blocking transaction
 * may end without a notification.
 */
#ifndef HOST_RUN_UPKEEP_PACE_H
#define HOST_RUN_UPKEEP_PACE_H

#include <stdbool.h>
#include <stdint.h>

struct pace {
    int64_t first_us;
    int64_t longest_us;
    int64_t next_us;
};

/** Returns a pace that starts with the shortest wait. */
struct pace pace_make(int64_t first_us, int64_t longest_us);

/** Resets the wait after a result or a notification. */
void pace_begin(struct pace *pace);

/**
 * Microseconds to wait after a poll that read all available messages. `held`
 * means that more messages exist but are held back.
 */
int64_t pace_next(struct pace *pace, bool held);

#endif
