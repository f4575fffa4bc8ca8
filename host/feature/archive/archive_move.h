/*
 * Archive move -- deletes the events of a verified file from the store, or puts
 * them back, in small transactions. Both read work->file from its beginning,
 * and require the matching state of work->record in each transaction.
 */
#ifndef HOST_FEATURE_ARCHIVE_ARCHIVE_MOVE_H
#define HOST_FEATURE_ARCHIVE_ARCHIVE_MOVE_H

#include "feature/archive/archive_work.h"

/** Ends with the state ARCHIVE_ARCHIVED. */
enum status archive_move_out(struct archive_work *work,
                             struct diag *diag) MUST_CHECK;

/** Leaves the state ARCHIVE_RESTORING. */
enum status archive_move_in(struct archive_work *work,
                            struct diag *diag) MUST_CHECK;

#endif
