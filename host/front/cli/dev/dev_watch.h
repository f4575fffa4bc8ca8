/*
 * Dev watch -- notices saves. It polls, because folders that are mounted into a
 * container often give no notifications.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_WATCH_H
#define HOST_FRONT_CLI_DEV_DEV_WATCH_H

#include "base/buffer.h"

/** The caller sets `folder`, zeroes the rest, and frees `scripts`. */
struct dev_watch {
    const char *folder;
    struct buffer scripts; /* another folder to watch; may be empty */
    uint64_t reported, seen;
    int64_t due_at;
};

/** Takes the files as they are now as unchanged. */
void dev_watch_reset(struct dev_watch *watch);

/** Whether the files have changed since the last such result, and have stopped
 * changing. Call it often. */
bool dev_watch_poll(struct dev_watch *watch);

#endif
