/*
 * Reload folders -- the places where a change may be a new version of the
 * scripts: the scripts folder with its subfolders, the folders of the version's
 * files, the application's folder, and every link on the way to them.
 */
#ifndef HOST_RUN_SUPERVISOR_RELOAD_FOLDERS_H
#define HOST_RUN_SUPERVISOR_RELOAD_FOLDERS_H

#include "run/supervisor/watch.h"
#include "run/worker/script_check.h"

#include <stdbool.h>

/** Everything is borrowed. */
struct reload_folders {
    const char *app_dir;
    const char *scripts;                 /* absolute, or relative to app_dir */
    const struct checked_files *checked; /* the host's; may be empty */
};

/** Watches the folders. Call it again when the version or a folder has changed.
 * FAILED: some changes will not be noticed. */
enum status reload_folders_watch(const struct reload_folders *folders,
                                 struct watch *watch,
                                 struct diag *diag) MUST_CHECK;

/**
 * Whether `name` in `folder` is a script, a file of the version, or a folder.
 */
bool reload_folders_wanted(const struct reload_folders *folders,
                           const char *folder, const char *name);

#endif
