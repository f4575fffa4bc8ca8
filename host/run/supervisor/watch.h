/*
 * Watch -- reports that files in a set of folders were saved, added or removed.
 * It waits a moment after the last change, so that a burst is reported once.
 *
 * It watches folders, not files, because editors save by replacing the file.
 * Writes to a file that stays open, such as a database, are not reported.
 */
#ifndef HOST_RUN_SUPERVISOR_WATCH_H
#define HOST_RUN_SUPERVISOR_WATCH_H

#include "base/status.h"

#include <stdbool.h>
#include <uv.h>

struct watch; /* run/supervisor/watch.c */

/**
 * Whether a change of this name in a folder matters. An empty name means that
 * the folder itself was removed.
 */
typedef bool (*watch_wanted_fn)(void *arg, const char *folder,
                                const char *name);
typedef void (*watch_changed_fn)(void *arg);

struct watch_options {
    uv_loop_t *loop;
    watch_wanted_fn wanted;
    watch_changed_fn changed;
    /* Called at once for a new folder, so that it can be watched too. */
    watch_changed_fn folder_added;
    void *arg;
    uint64_t settle_ms; /* `changed` waits for this long without a change */
};

/** FAILED if the system cannot provide a watch. */
enum status watch_open(const struct watch_options *options,
                       struct watch **watch, struct diag *diag) MUST_CHECK;

struct watch_target {
    const char *folder;
    /* The only file name to report; if NULL, the `wanted` callback selects the
     * names. */
    const char *name;
};

/** Replaces the targets with copies of `targets`. A missing folder is skipped.
 * FAILED names the first folder that cannot be watched; the other folders are
 * still watched. */
enum status watch_targets(struct watch *watch,
                          const struct watch_target *targets, size_t count,
                          struct diag *diag) MUST_CHECK;

/** Whether a change is waiting for the settle time. */
bool watch_is_settling(struct watch *watch);

/** Cancels the report of the changes so far. */
void watch_forget(struct watch *watch);

/** Stops watching. The loop frees the memory later. NULL is allowed. */
void watch_close(struct watch *watch);

#endif
