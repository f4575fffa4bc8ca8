/*
 * Archive writers -- waits for writers that still see a closed stream as open.
 * Only the unique sequence number stops such a writer, and a deletion frees
 * that number.
 */
#ifndef HOST_FEATURE_ARCHIVE_ARCHIVE_WRITERS_H
#define HOST_FEATURE_ARCHIVE_ARCHIVE_WRITERS_H

#include "feature/archive/archive_work.h"

/** For the SQL routine, whose caller may have an old snapshot. BUSY if a
 * snapshot remains from before a closing up to this position and time. */
enum status archive_writers_await(const struct archive_work *work, int64_t upto,
                                  int64_t closed_before,
                                  struct diag *diag) MUST_CHECK;

/** For hosts and commands. Returns once each such append has ended, or is slow
 * enough to check its streams again; see ARCHIVED_STREAMS_SLOW_US. */
void archive_writers_outlast(const struct archive_work *work);

#endif
