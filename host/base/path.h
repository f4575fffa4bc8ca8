/*
 * Path -- symbolic links in file names. Deployments switch releases by
 * replacing a link, so a name may mean another file later.
 */
#ifndef HOST_BASE_PATH_H
#define HOST_BASE_PATH_H

#include "base/attribute.h"
#include "base/buffer.h"

/** Called for each symbolic link. `name` is the link, and `folder` is the
 * resolved path of the folder that contains it. */
typedef void (*path_link_fn)(void *arg, const char *folder, const char *name);

/** Replaces `out` with `path`, which starts at `folder` if it is relative. */
void path_join(const char *folder, const char *path, struct buffer *out)
    NONNULL(1, 2, 3);

/** Replaces `out` with the absolute form of `path` that keeps its links,
 * including those through which the shell reached the working folder. */
void path_logical(const char *path, struct buffer *out) NONNULL(1, 2);

/** Replaces `out` with the absolute form of `path` without links. The file need
 * not exist. Calls `fn`, which may be NULL, for each link, and returns whether
 * there was any. */
bool path_resolve(const char *path, struct buffer *out,
                  NULLABLE path_link_fn fn, NULLABLE void *arg) NONNULL(1, 2);

#endif
