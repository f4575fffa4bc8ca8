/*
 * Reload link -- distinguishes a link that has switched all scripts at once
 * from an edit in place, which may be incomplete.
 */
#ifndef HOST_RUN_SUPERVISOR_RELOAD_LINK_H
#define HOST_RUN_SUPERVISOR_RELOAD_LINK_H

#include "run/supervisor/reload_folders.h"

/** Replaces `root` with the real folder that holds the scripts now. */
void reload_link_root(const struct reload_folders *folders,
                      struct buffer *root);

/** Whether a link has moved the root from `before`, and has brought every file
 * of `next` that differs from folders->checked. */
bool reload_link_switched(const struct reload_folders *folders,
                          const char *before, const char *root,
                          const struct checked_files *next);

#endif
