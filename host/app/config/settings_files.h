/*
 * Settings files -- the configuration file and the files that it reads, as they
 * were at startup. The processes of a host load their settings from this copy,
 * so that a replaced worker cannot open another database.
 */
#ifndef HOST_APP_CONFIG_SETTINGS_FILES_H
#define HOST_APP_CONFIG_SETTINGS_FILES_H

#include "base/buffer.h"

/** The files are stored in one buffer, which another process can read. */
void settings_files_add(struct buffer *files, const char *path,
                        struct text content);

/** Takes the next file from `rest`. The results point into it. False at the
 * end, or if the bytes are malformed. */
bool settings_files_next(struct text *rest, const char **path,
                         struct text *content);

/** Fills the empty buffer `content` with the file at `path`. Reads the disk
 * only if `files`, a struct buffer, has no copy yet. CONFIG if the file is
 * unreadable. */
enum status settings_files_read(void *files, const char *path,
                                struct buffer *content,
                                struct diag *diag) MUST_CHECK;

#endif
