/*
 * Archive disk -- creates an archive under a temporary name, and gives it its
 * real name once it is durable. A file under the real name is never incomplete,
 * and is never replaced or deleted.
 */
#ifndef HOST_FEATURE_ARCHIVE_ARCHIVE_DISK_H
#define HOST_FEATURE_ARCHIVE_ARCHIVE_DISK_H

#include "feature/archive/archive_work.h"

/** FAILED if the folder of the order's file is missing or read-only. */
enum status archive_disk_check(const struct archive_work *work,
                               struct diag *diag) MUST_CHECK;

/** Opens work->file for writing and reading, and locks it until it is closed.
 */
enum status archive_disk_create(struct archive_work *work,
                                struct diag *diag) MUST_CHECK;

/** Syncs the open file, and drops it from the cache, so that it is read back
 * from the disk. */
enum status archive_disk_sync(struct archive_work *work,
                              struct diag *diag) MUST_CHECK;

/** Moves the temporary file to work->record.path, unless that exists. */
enum status archive_disk_publish(struct archive_work *work,
                                 struct diag *diag) MUST_CHECK;

/** Syncs the folder of the open file. */
enum status archive_disk_sync_folder(struct archive_work *work,
                                     struct diag *diag) MUST_CHECK;

/** Deletes the temporary file, if any. BUSY if another process has it open. */
enum status archive_disk_discard(struct archive_work *work,
                                 struct diag *diag) MUST_CHECK;

#endif
