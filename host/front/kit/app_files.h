/*
 * App files -- walks the files that belong to an application, for coverage and
 * for `moontide test --watch`.
 */
#ifndef HOST_FRONT_KIT_APP_FILES_H
#define HOST_FRONT_KIT_APP_FILES_H

/** Calls `fn` with the path of each file below `folder`, in no defined order.
 * It skips hidden and unreadable folders, and those of package managers. `fn`
 * must not raise a Lua error. */
void app_files_each(const char *folder, void (*fn)(void *arg, const char *path),
                    void *arg);

#endif
