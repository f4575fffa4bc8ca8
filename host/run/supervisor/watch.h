/*
 * Watch -- tells that files in some folders were saved, put there or taken
 * away, a moment after the last of them, so that many changes are one.
 *
 * Folders are watched, not files: editors save by putting another file in the
 * place of the old one. What is only written to and kept open, such as a
 * database, is no change.
 */
#ifndef HOST_RUN_SUPERVISOR_WATCH_H
#define HOST_RUN_SUPERVISOR_WATCH_H

#include "base/status.h"

#include <stdbool.h>
#include <uv.h>

struct watch; /* run/supervisor/watch.c */

/** Whether a change of this name in a folder matters. An empty name: the
 * folder itself is gone. */
typedef bool (*watch_wanted_fn)(void *arg, const char *folder,
                                const char *name);
typedef void (*watch_changed_fn)(void *arg);

struct watch_options {
    uv_loop_t *loop;
    watch_wanted_fn wanted;
    watch_changed_fn changed;
    watch_changed_fn folder_added; /* called at once, to watch it too */
    void *arg;
    uint64_t settle_ms; /* `changed` waits for this long without a change */
};

/** FAILED: the system does not let it watch. */
enum status watch_open(const struct watch_options *options,
                       struct watch **watch, struct diag *diag) MUST_CHECK;

struct watch_target {
    const char *folder;
    const char *name; /* the only name that matters; NULL: ask `wanted` */
};

/** Replaces the targets, and copies them. A missing folder is skipped. FAILED
 * names the first that cannot be watched; the others are still watched. */
enum status watch_targets(struct watch *watch,
                          const struct watch_target *targets, size_t count,
                          struct diag *diag) MUST_CHECK;

/** Whether a change is waiting for the settle time. */
bool watch_is_settling(struct watch *watch);

/** Ends it; its memory is given back by the loop. NULL is allowed. */
void watch_close(struct watch *watch);

#endif
